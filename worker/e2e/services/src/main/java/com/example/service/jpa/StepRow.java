package com.example.service.jpa;

import com.example.service.TestService;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;

/** A step (test event) that JPA has written. */
@Entity
class StepRow {
  @Id
  @GeneratedValue(strategy = GenerationType.IDENTITY)
  Long id;

  String writer = "unflushed";
  String customer;
  int step;
  long pid = TestService.PID;
}
