package dev.lanekeeper.pull;

import dev.lanekeeper.common.broker.NameServers;
import java.util.Map;
import org.apache.rocketmq.remoting.RPCHook;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/**
 * Signs the classic client's requests with the current credentials, and adds their namespace.
 * RocketMQ's own hook has fixed credentials, and before version 5.3.3 it is in a module that
 * conflicts with the gRPC client. Thread-safe.
 */
record RequestSigner(NameServers nameServers) implements RPCHook {

  @Override
  public void doBeforeRequest(String address, RemotingCommand request) {
    nameServers.inNamespace(Map.of()).forEach(request::addExtField);
    if (nameServers.credentials().isPresent()) {
      request.makeCustomHeaderToNet();
      Map<String, String> fields =
          request.getExtFields() == null ? Map.of() : request.getExtFields();
      byte[] body = request.getBody() == null ? new byte[0] : request.getBody();
      nameServers.sign(fields, body).forEach(request::addExtField);
    }
  }

  @Override
  public void doAfterResponse(String address, RemotingCommand request, RemotingCommand response) {}
}
