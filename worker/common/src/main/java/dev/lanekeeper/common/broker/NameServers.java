package dev.lanekeeper.common.broker;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.apache.rocketmq.client.apis.SessionCredentials;
import org.apache.rocketmq.client.apis.SessionCredentialsProvider;

/**
 * The NameServer addresses and the credentials for requests over RocketMQ's administrative
 * protocol. Immutable.
 *
 * @param endpoints the NameServers, which are tried in this order
 * @param credentials signs all requests; empty for a cluster without access control
 * @param tls protects the connections to NameServers and brokers
 * @param namespace the namespace of RocketMQ's classic client, or an empty string
 * @param namespaceV2 the namespace that each request carries in its fields, or an empty string
 */
public record NameServers(
    Endpoints endpoints,
    Optional<SessionCredentialsProvider> credentials,
    Tls tls,
    String namespace,
    String namespaceV2) {

  private static final String SIGNATURE_ALGORITHM = "HmacSHA1";

  public NameServers {
    tls = tls.to(endpoints);
  }

  public NameServers(
      Endpoints endpoints,
      Optional<SessionCredentialsProvider> credentials,
      Tls tls,
      String namespace) {
    this(endpoints, credentials, tls, namespace, "");
  }

  public NameServers withNamespace(String name) {
    return new NameServers(endpoints, credentials, tls, name, namespaceV2);
  }

  /** Returns a copy that asks only one of the NameServers. */
  public NameServers only(Endpoints.Address address) {
    return new NameServers(
        Endpoints.parseHosts(address.toString()), credentials, tls, namespace, namespaceV2);
  }

  /**
   * Returns the name that a topic or consumer group has at the brokers, such as {@code
   * prod%orders}.
   */
  public String qualify(String name) {
    return namespace.isEmpty() ? name : namespace + "%" + name;
  }

  /** Returns a request's fields with those of RocketMQ's {@code NamespaceRpcHook}. */
  public Map<String, String> inNamespace(Map<String, String> fields) {
    Map<String, String> all = new TreeMap<>(fields);
    if (!namespaceV2.isEmpty()) {
      all.put("nsd", "true");
      all.put("ns", namespaceV2);
    }
    return all;
  }

  /**
   * Returns a request's fields with the access key and a signature, if there are credentials. As in
   * RocketMQ's {@code AclClientRPCHook}, the signature covers all values, sorted by field name, and
   * the body.
   */
  public Map<String, String> sign(Map<String, String> fields, byte[] body) {
    if (credentials.isEmpty()) {
      return fields;
    }
    SessionCredentials user = credentials.get().getSessionCredentials();
    Map<String, String> signed = new TreeMap<>(fields);
    signed.put("AccessKey", user.getAccessKey());
    try {
      Mac mac = Mac.getInstance(SIGNATURE_ALGORITHM);
      mac.init(new SecretKeySpec(user.getAccessSecret().getBytes(UTF_8), SIGNATURE_ALGORITHM));
      signed.values().forEach(value -> mac.update(value.getBytes(UTF_8)));
      signed.put("Signature", Base64.getEncoder().encodeToString(mac.doFinal(body)));
      return signed;
    } catch (GeneralSecurityException unsupported) {
      throw new IllegalStateException("every JDK has " + SIGNATURE_ALGORITHM, unsupported);
    }
  }
}
