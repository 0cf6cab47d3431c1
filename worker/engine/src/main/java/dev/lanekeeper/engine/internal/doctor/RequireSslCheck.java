package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.MySqlTls;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.core.message.ErrorText;
import java.util.List;
import org.jdbi.v3.core.JdbiException;

/** Refuses an application's pool whose driver has ignored the URL's request for TLS. */
record RequireSslCheck(SqlDatabase database) implements Check {

  @Override
  public String name() {
    return "database TLS";
  }

  @Override
  public List<Finding> examine() {
    try {
      return database.product() == DatabaseProduct.MARIADB
          ? database.reading().withHandle(handle -> examine(new MariaDbLink(handle)))
          : List.of();
    } catch (JdbiException refused) {
      // An exception would stop the start.
      return List.of(Finding.notChecked(name(), ErrorText.brief(refused)));
    }
  }

  private List<Finding> examine(MariaDbLink link) {
    if (MySqlTls.requestedBy(link.url()).isEmpty() || link.usesTls()) {
      return List.of();
    }
    return List.of(
        error(
            "the connection has no TLS, although its URL asks for it",
            "the driver ignores that option, so messages and rows travel unencrypted",
            "write "
                + link.driver().tlsOptions()
                + " instead; see worker/docs/databases.md#mariadb-and-mysql"));
  }
}
