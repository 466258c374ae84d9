package dlsms.tier;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Reads how much processor time this JVM and the programs that it started have used. */
final class ProcessorTime {

    /** Linux reports processor time to programs in hundredths of a second (USER_HZ). */
    private static final Duration TICK = Duration.ofMillis(10);

    /** The positions of cutime and cstime in /proc/PID/stat, counted from the field after the program's name. */
    private static final int CHILDREN_USER_FIELD = 13;

    private static final int CHILDREN_SYSTEM_FIELD = 14;

    private ProcessorTime() {}

    /** Includes programs that have ended, on Linux only. Excludes daemons, which detach from their parent. */
    static Duration used() {
        ProcessHandle self = ProcessHandle.current();
        return self.descendants().map(ProcessorTime::usedBy).reduce(usedBy(self), Duration::plus);
    }

    private static Duration usedBy(ProcessHandle process) {
        return process.info().totalCpuDuration().orElse(Duration.ZERO).plus(usedByEndedChildren(process));
    }

    static Duration usedByEndedChildren(ProcessHandle process) {
        try {
            String stat = Files.readString(Path.of("/proc/" + process.pid() + "/stat"));
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
            return TICK.multipliedBy(
                    Long.parseLong(fields[CHILDREN_USER_FIELD]) + Long.parseLong(fields[CHILDREN_SYSTEM_FIELD]));
        } catch (IOException endedOrNotLinux) {
            return Duration.ZERO;
        }
    }
}
