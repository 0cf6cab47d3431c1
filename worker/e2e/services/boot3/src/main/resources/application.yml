server:
  address: 127.0.0.1
  port: 0
spring:
  autoconfigure.exclude: com.alibaba.druid.spring.boot3.autoconfigure.DruidDataSourceAutoConfigure
  datasource.dynamic:
    primary: master
    druid:
      initial-size: 1
      min-idle: 1
      max-active: 20
      max-wait: 60000
      validation-query: select 1
      test-while-idle: true
      filters: stat,wall
    datasource:
      master.url: ${spring.datasource.url}
      report:
        url: ${report.url}
        lazy: true
management.endpoint.health.show-details: always
