package com.example.listeners;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** The service's own tables and transactions. */
@Transactional
public class Records {

  private final JdbcTemplate jdbc;

  Records(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  public void add(String shape, Purchase purchase, Object detail) {
    add(shape, purchase.customer(), purchase.number() + " " + detail);
  }

  public void add(String shape, String key, String detail) {
    jdbc.update("insert into result (shape, name, detail) values (?, ?, ?)", shape, key, detail);
  }

  public void addAndFail(String shape, Purchase purchase) {
    add(shape, purchase, "rolled back");
    throw new IllegalStateException("planned");
  }

  public int count(String shape, String key) {
    return jdbc.queryForObject(
        "select count(*) from result where shape = ? and name = ?", Integer.class, shape, key);
  }

  /** Adds the next number, which is correct only if the caller's lock lasts until the commit. */
  public void increment(String shape) {
    add(shape, "counter", Integer.toString(count(shape, "counter") + 1));
  }

  public void visit(String customer) {
    jdbc.update(
        "insert into visit values (?, 1) on conflict (name) do update set total = visit.total + 1",
        customer);
  }

  @Transactional(propagation = Propagation.REQUIRES_NEW)
  public void visitSeparately(String customer) {
    visit(customer);
  }
}
