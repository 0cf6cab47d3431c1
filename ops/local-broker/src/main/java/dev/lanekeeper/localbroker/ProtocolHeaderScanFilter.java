package dev.lanekeeper.localbroker;

import java.io.IOException;
import java.net.URL;
import java.util.List;
import java.util.jar.JarFile;
import java.util.stream.StreamSupport;
import org.reflections.vfs.Vfs;
import org.reflections.vfs.ZipDir;

/**
 * Restricts the broker's startup scan for protocol header classes to their package. Scanning the
 * whole shaded jar takes half of the startup time and allocates 500 MB, for a registry that only
 * access control uses.
 */
final class ProtocolHeaderScanFilter implements Vfs.UrlType {
  private static final String PROTOCOL_PACKAGE = "org/apache/rocketmq/remoting/";

  private ProtocolHeaderScanFilter() {}

  static void install() {
    Vfs.setDefaultURLTypes(List.of(new ProtocolHeaderScanFilter()));
  }

  @Override
  public boolean matches(URL url) {
    return true;
  }

  @Override
  public Vfs.Dir createDir(URL url) throws IOException {
    return new ProtocolFiles(new ZipDir(new JarFile(Vfs.getFile(url))));
  }

  private record ProtocolFiles(ZipDir jar) implements Vfs.Dir {
    @Override
    public String getPath() {
      return jar.getPath();
    }

    @Override
    public Iterable<Vfs.File> getFiles() {
      return StreamSupport.stream(jar.getFiles().spliterator(), false)
          .filter(file -> file.getRelativePath().startsWith(PROTOCOL_PACKAGE))
          .toList();
    }

    @Override
    public void close() {
      jar.close();
    }
  }
}
