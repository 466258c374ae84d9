package dlsms.core.rules;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;

/** Measures work in allocated bytes, which don't depend on the speed of the machine. */
public final class AllocatedBytes {

    private AllocatedBytes() {}

    /** Returns the bytes that the work allocates on the calling thread. */
    public static long of(Runnable work) {
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        work.run();
        return threads.getCurrentThreadAllocatedBytes() - before;
    }
}
