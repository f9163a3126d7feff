package dev.ordeal.nemesis.system;

/// A system whose nodes need nothing of the user's shell. In virtual time they get fixed variables, and find the [download][Downloaded] and
/// Ordeal's jars at fixed paths. So a seed gives the same run wherever Ordeal is installed.
public interface SelfContained {}
