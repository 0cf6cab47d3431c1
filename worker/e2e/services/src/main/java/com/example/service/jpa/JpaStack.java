package com.example.service.jpa;

import com.example.service.Stack;
import com.example.service.Step;
import dev.lanekeeper.api.RejectedMessageException;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import org.springframework.stereotype.Component;

/** JPA and HikariCP. */
@Component
class JpaStack implements Stack {
  @PersistenceContext private EntityManager entities;

  @Override
  public void write(Step step) {
    StepRow row = new StepRow();
    row.customer = step.customer();
    row.step = step.number();
    entities.persist(row);
    // A change after persist() reaches the database only if the persistence context is flushed.
    row.writer = "jpa";
  }

  @Override
  public void reject(Step step) {
    throw new RejectedMessageException("the customer is rejected");
  }
}
