package dev.lanekeeper.spring;

import org.apache.ibatis.annotations.Mapper;
import org.apache.ibatis.annotations.Select;
import org.apache.ibatis.annotations.Update;

/** Runs a test's statement through MyBatis. */
@Mapper
interface SqlMapper {
  @Update("${sql}")
  void execute(String sql);

  @Select("${sql}")
  int number(String sql);
}
