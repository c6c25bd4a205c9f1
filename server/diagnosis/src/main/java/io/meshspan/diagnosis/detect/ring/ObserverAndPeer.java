package io.meshspan.diagnosis.detect.ring;

/** A node and one of its peers, by their names. */
record ObserverAndPeer(String observer, String peer) {}
