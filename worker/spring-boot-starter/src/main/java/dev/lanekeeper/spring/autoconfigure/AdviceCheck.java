package dev.lanekeeper.spring.autoconfigure;

import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.Advisor;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.aspectj.AbstractAspectJAdvice;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;

/**
 * Warns of advice around a transactional listener's methods. Such advice ends before the commit, so
 * a lock or a marker that it sets is no longer safe. Immutable.
 *
 * @param harmless the names of the classes that the application has declared harmless
 */
record AdviceCheck(List<String> harmless) {

  private static final Logger log = LoggerFactory.getLogger(AdviceCheck.class);

  /** The packages whose advice only observes, or is checked elsewhere. */
  private static final List<String> KNOWN_PACKAGES =
      List.of(
          "com.baomidou.dynamic.datasource.",
          "io.micrometer.",
          "org.springframework.aop.interceptor.",
          "org.springframework.dao.",
          "org.springframework.transaction.",
          "org.springframework.validation.");

  void check(ListenerBean listener, MethodDispatcher dispatcher) {
    List<String> foreign =
        Stream.iterate(
                listener.bean(), Advised.class::isInstance, AopProxyUtils::getSingletonTarget)
            .flatMap(proxy -> Stream.of(((Advised) proxy).getAdvisors()))
            .filter(advisor ->
                dispatcher
                    .methods()
                    .anyMatch(method -> applies(advisor, method, listener.beanClass())))
            .map(AdviceCheck::className)
            .filter(name ->
                !harmless.contains(name) && KNOWN_PACKAGES.stream().noneMatch(name::startsWith))
            .distinct()
            .toList();
    if (!foreign.isEmpty()) {
      log.warn(
          "the advice {} surrounds the listener {}, and ends before its transaction commits. If it"
              + " locks, retries or marks events as consumed, data can be lost: remove it, or set"
              + " @LaneListener(transactional = false). If it only observes, add its class to"
              + " lanekeeper.harmless-advice",
          foreign,
          listener.beanClass().getName());
    }
  }

  private static boolean applies(Advisor advisor, Method method, Class<?> beanClass) {
    return advisor instanceof PointcutAdvisor pointcut
        && pointcut
            .getPointcut()
            .getMethodMatcher()
            .matches(AopUtils.getMostSpecificMethod(method, beanClass), beanClass);
  }

  private static String className(Advisor advisor) {
    Class<?> type =
        advisor.getAdvice() instanceof AbstractAspectJAdvice aspect
            ? aspect.getAspectJAdviceMethod().getDeclaringClass()
            : advisor.getAdvice().getClass();
    // The suffix of a lambda or a proxy changes with each start.
    return type.getName().replaceFirst("\\$\\$.*", "");
  }
}
