package com.example.shop;

import java.util.List;
import org.apache.ibatis.annotations.Insert;
import org.apache.ibatis.annotations.Mapper;
import org.apache.ibatis.annotations.Select;

@Mapper
interface Accounts {
  @Insert("insert into points_entry (customer, points) values (#{customer}, #{points})")
  void add(String customer, int points);

  @Select("select points from points_entry where customer = #{customer} order by id")
  List<Integer> entries(String customer);
}
