package dlsms.server;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import org.junit.jupiter.api.Test;

class LogLinesTest {

    @Test
    void untrustedInputCannotInjectALogLine() {
        var context = new LoggerContext();
        context.setMDCAdapter(new LogbackMDCAdapter());
        var layout = new PatternLayout();
        layout.setContext(context);
        layout.setPattern(LogLines.PATTERN);
        layout.start();
        var logger = context.getLogger("dlsms.some.Place");
        String sent =
                "no such user\r\ntime=2026-01-01T00:00:00.000Z level=INFO source=Server event=ready\u2028x\u001b[2J";
        var event =
                new LoggingEvent("", logger, Level.INFO, "event=login-refused why=\"{}\"", null, new Object[] {sent});

        assertThat(layout.doLayout(event))
                .endsWith(
                        " level=INFO source=Place event=login-refused why=\"no such user time=2026-01-01T00:00:00.000Z"
                                + " level=INFO source=Server event=ready x [2J\"\n");
    }
}
