server:
  address: 127.0.0.1
  port: 0
# Only the endpoint's test needs a web server.
spring.main.web-application-type: none
