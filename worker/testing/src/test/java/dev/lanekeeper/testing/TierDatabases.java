package dev.lanekeeper.testing;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.ArgumentsProvider;
import org.junit.jupiter.params.support.ParameterDeclarations;

/**
 * Provides the databases of a test: PostgreSQL in the basic tier, and those that are left in CI.
 */
class TierDatabases implements ArgumentsProvider {
  /** Leaves MariaDB to {@code -Plong}. */
  static final class Usual extends TierDatabases {
    @Override
    boolean includes(DatabaseProduct product, ExtensionContext test) {
      return super.includes(product, test)
          && (product != DatabaseProduct.MARIADB || TestOptions.isLong());
    }
  }

  @Override
  public Stream<Arguments> provideArguments(
      ParameterDeclarations parameters, ExtensionContext test) {
    String selected = TestOptions.usesMySql() ? "mariadb" : TestOptions.database().orElse("");
    return Stream.of(DatabaseProduct.values())
        .filter(product -> selected.isEmpty() || product.name().equalsIgnoreCase(selected))
        .filter(product -> TestOptions.database().isPresent() || includes(product, test))
        .map(Arguments::of);
  }

  boolean includes(DatabaseProduct product, ExtensionContext test) {
    boolean isOnlyInCi = test.getRequiredTestClass().getName().endsWith("IT");
    return switch (TestOptions.tier()) {
      case BASIC -> product == DatabaseProduct.POSTGRESQL;
      case CI -> product != DatabaseProduct.POSTGRESQL || isOnlyInCi;
      case LONG, RELEASE, NAMED -> true;
    };
  }
}
