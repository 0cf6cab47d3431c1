package dev.lanekeeper.spring;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** An entity that handlers read and change. */
@Entity
class Stock {
  @Id int id;
  int amount;
}
