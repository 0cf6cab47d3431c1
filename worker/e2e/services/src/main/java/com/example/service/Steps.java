package com.example.service;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/**
 * Business code that writes each test event with MyBatis, JDBC and its {@link Stack}, and knows
 * nothing of Lanekeeper.
 */
@Service
class Steps {
  private final StepMapper mapper;
  private final Stack stack;
  private final JdbcTemplate jdbc;

  Steps(StepMapper mapper, JdbcTemplate jdbc, Stack stack) {
    this.mapper = mapper;
    this.stack = stack;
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
    stack.write(step);
  }
}
