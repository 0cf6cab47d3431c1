package dev.lanekeeper.producer.cli;

import dev.lanekeeper.testing.HelpTextsContract;

class HelpTextsTest extends HelpTextsContract {
  HelpTextsTest() {
    super(ProducerTool::commandLine, "source|--id-field|--out");
  }
}
