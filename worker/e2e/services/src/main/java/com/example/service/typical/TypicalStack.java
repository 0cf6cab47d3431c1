package com.example.service.typical;

import com.baomidou.dynamic.datasource.annotation.DS;
import com.example.service.Stack;
import com.example.service.Step;
import com.example.service.StepMapper;
import com.example.service.TestService;
import com.fasterxml.jackson.datatype.jsr310.deser.LocalDateTimeDeserializer;
import java.time.format.DateTimeFormatter;
import org.springframework.boot.autoconfigure.jackson.Jackson2ObjectMapperBuilderCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** A web service with MyBatis-Plus, dynamic-datasource and Druid, which writes to two databases. */
@Component
class TypicalStack implements Stack {
  private final StepMapper mapper;

  TypicalStack(StepMapper mapper) {
    this.mapper = mapper;
  }

  /** Gives the web layer's mapper another date format than that of {@code RocketMQTemplate}. */
  @Bean
  static Jackson2ObjectMapperBuilderCustomizer dateFormat() {
    DateTimeFormatter format = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");
    return builder -> builder.deserializers(new LocalDateTimeDeserializer(format));
  }

  @Override
  @DS("report")
  @Transactional(propagation = Propagation.REQUIRES_NEW)
  public void write(Step step) {
    mapper.insert("report", step, TestService.PID);
  }

  @Override
  @DS("report")
  public void reject(Step step) {
    mapper.insert("misrouted", step, TestService.PID);
  }
}
