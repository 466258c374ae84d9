package dlsms.server;

import dlsms.core.seat.value.MessageChannel;
import dlsms.core.statemachine.SeatMachine;
import dlsms.feature.messages.BounceReader;
import dlsms.feature.messages.Delivery;
import dlsms.feature.messages.MessageCounts;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Locale;

/** Prometheus counters for message delivery attempts; see {@link MetricTexts}. */
final class MessageMetrics implements MessageCounts {

    private static final String SENT = "sent";
    private static final String POSTPONED = "postponed";
    private static final String REFUSED = "refused";
    private static final String DROPPED = "dropped";

    private final MeterRegistry registry;

    /** Registers all counters at 0, so that alerts see the first increment. */
    MessageMetrics(MeterRegistry registry, SeatMachine machine) {
        this.registry = registry;
        Gauge.builder("dlsms.messages.waiting", machine::messagesWaiting).register(registry);
        Gauge.builder("dlsms.webhooks.off", machine::webhooksOff).register(registry);
        List.of(BounceReader.Finding.values()).forEach(this::counter);
        for (MessageChannel channel : MessageChannel.values()) {
            List.of(SENT, POSTPONED, REFUSED, DROPPED).forEach(result -> counter(channel, result));
        }
    }

    @Override
    public void count(MessageChannel channel, Delivery delivery) {
        String result = switch (delivery) {
            case Delivery.Sent sent -> SENT;
            case Delivery.Later later -> POSTPONED;
            case Delivery.Never never -> REFUSED;
        };
        counter(channel, result).increment();
    }

    @Override
    public void dropped(MessageChannel channel, int messages) {
        counter(channel, DROPPED).increment(messages);
    }

    void count(BounceReader.Finding finding) {
        counter(finding).increment();
    }

    private Counter counter(BounceReader.Finding finding) {
        return Counter.builder("dlsms.mail.bounces")
                .tag("result", finding.name().toLowerCase(Locale.ROOT))
                .register(registry);
    }

    private Counter counter(MessageChannel channel, String result) {
        return Counter.builder("dlsms.messages")
                .tag("channel", channel.name().toLowerCase(Locale.ROOT))
                .tag("result", result)
                .register(registry);
    }
}
