package com.example.shop;

import org.apache.ibatis.annotations.Delete;
import org.apache.ibatis.annotations.Insert;
import org.apache.ibatis.annotations.Mapper;

@Mapper
interface Orders {
  @Insert("insert into shop_order (id, customer, euros) values (#{id}, #{customer}, #{euros})")
  void save(Order order);

  @Delete("delete from shop_order where id = #{id}")
  boolean delete(Order order);
}
