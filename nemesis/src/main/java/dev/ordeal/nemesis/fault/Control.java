package dev.ordeal.nemesis.fault;

/// An ability of a cluster's driver that a fault may need.
public enum Control {
    /// Cuts single directions between two nodes.
    CUT,
    DELAY,
    LOSE,
    THROTTLE,
    /// Breaks connections in the middle of a request.
    RESET,
    /// Delivers something twice: a message or, between real nodes, a request of a client.
    REPEAT,
    /// Delivers later messages before earlier ones.
    REORDER,
    /// Kills processes, and starts them again with their data.
    KILL,
    PAUSE,
    /// Cuts a machine's power; its disk loses unsynced data.
    POWER,
    SLOW_DISK,
    FILL_DISK,
    /// Changes bits in the data of a node that is down.
    DAMAGE_DISK,
    FAIL_SYNC,
    CLOCK,
    /// Adds and removes members.
    MEMBERSHIP,
    /// Gives a node an empty disk.
    REPLACE_DISK,
    /// Sets the range of the nodes' election time-outs.
    ELECTION_TIMEOUT,
    LEADER,
    /// Holds a node in a system call, for a [Trigger].
    BREAKPOINT,
    /// Makes the stubs of outside services fail requests.
    OUTSIDE,
    /// Asks a node for a [Chore].
    CHORE,
    /// Decides what becomes of the segments of each TCP connection.
    TCP,
    /// Asks a process to shut down, with a signal that it can handle.
    STOP,
    /// Makes a wall clock jump back, or by minutes.
    WALL_CLOCK,
    /// Damages the data files of a node that is down, and restores them.
    DAMAGE_FILES,
    /// Delays single messages between nodes, while those on other connections pass.
    DELAY_MESSAGES,
    /// Runs the steps of a fault that a system defines.
    STEPS,
    /// Makes connections over a cut link fail at once, with "no route to host".
    NO_ROUTE,
    /// Asks the leader to hand its leadership to another member.
    TRANSFER,
    /// Turns a voter into a learner, and back.
    DEMOTION,
    /// Holds a thread at a place in the machine code of its program.
    PREEMPT
}
