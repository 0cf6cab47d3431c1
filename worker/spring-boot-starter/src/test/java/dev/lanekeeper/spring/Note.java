package dev.lanekeeper.spring;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** An entity that is inserted only by a flush. */
@Entity
class Note {
  @Id String content;

  Note() {
    this("");
  }

  Note(String content) {
    this.content = content;
  }
}
