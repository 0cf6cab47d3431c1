package com.example.service;

import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/**
 * Business code that writes each test event with MyBatis, JDBC and JPA, and knows nothing of
 * Lanekeeper.
 */
@Service
class Steps {
  private final StepMapper mapper;
  @PersistenceContext private EntityManager entities;
  private final JdbcTemplate jdbc;

  Steps(StepMapper mapper, JdbcTemplate jdbc) {
    this.mapper = mapper;

    this.jdbc = jdbc;
  }

  @Transactional
  void record(Step step) {
    mapper.insert("mybatis", step, TestService.PID);
    jdbc.update(
        "insert into step_row (writer, customer, step, pid) values ('jdbc', ?, ?, ?)",
        step.customer(),
        step.number(),
        TestService.PID);
    StepRow row = new StepRow();
    row.customer = step.customer();
    row.step = step.number();
    entities.persist(row);
    // A change after persist() reaches the database only if the persistence context is flushed.
    row.writer = "jpa";
  }
}
