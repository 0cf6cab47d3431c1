package com.example.service;

import org.apache.ibatis.annotations.Insert;
import org.apache.ibatis.annotations.Mapper;

@Mapper
public interface StepMapper {
  @Insert(
      "insert into step_row (writer, customer, step, pid) values (#{writer}, #{step.customer}, #{step.number}, #{pid})")
  void insert(String writer, Step step, long pid);
}
