package dlsms.bench;

import java.util.Locale;

/** A load level: a number of clients or a fixed rate. */
sealed interface LoadLevel {
    /** A closed loop: each client sends its next call when the previous one is answered. */
    record Clients(int number) implements LoadLevel {
        @Override
        public String text() {
            return Integer.toString(number);
        }

        @Override
        public Load start(Workload workload) {
            return new ClosedLoop(workload, number, Long.MAX_VALUE);
        }
    }

    /** An open loop: calls are sent at a fixed rate, without waiting for answers. */
    record Rate(double perSecond) implements LoadLevel {
        @Override
        public String text() {
            return String.format(Locale.ROOT, "%.0f/s", perSecond);
        }

        @Override
        public Load start(Workload workload) {
            return new OpenLoop(workload, perSecond, OpenLoop.OUTSTANDING_MAX);
        }
    }

    String text();

    /** Starts sending calls immediately. */
    Load start(Workload workload);
}
