package dlsms.feature.settings;

import com.google.protobuf.Descriptors.FieldDescriptor;
import dlsms.core.hours.ClockTime;
import dlsms.core.seat.BookingRule;
import dlsms.core.seat.RuleTerms;
import dlsms.core.seat.Scope;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.RuleBook;
import dlsms.service.Inputs;
import dlsms.service.Result;
import dlsms.service.grpc.Convert;
import dlsms.service.grpc.Replies;
import dlsms.wire.v1.BookingRules;
import dlsms.wire.v1.BookingRulesServiceGrpc.BookingRulesServiceImplBase;
import dlsms.wire.v1.BookingRulesTrial;
import dlsms.wire.v1.GetBookingRulesRequest;
import dlsms.wire.v1.ListBookingRulesRequest;
import dlsms.wire.v1.ListBookingRulesResponse;
import dlsms.wire.v1.RuleSource;
import dlsms.wire.v1.TryBookingRulesRequest;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Implements the gRPC service dlsms.v1.BookingRulesService. Each rule maps to the message field of the same name. */
public final class BookingRulesApi extends BookingRulesServiceImplBase {

    private final BookingSettings settings;
    private final RuleTrials trials;

    public BookingRulesApi(BookingSettings settings, RuleTrials trials) {
        this.settings = settings;
        this.trials = trials;
    }

    @Override
    public void listBookingRules(ListBookingRulesRequest request, StreamObserver<ListBookingRulesResponse> to) {
        Replies.send(to, incoming -> settings.all(incoming.read()), BookingRulesApi::list);
    }

    private static ListBookingRulesResponse list(List<dlsms.core.seat.BookingRules> all) {
        var response = ListBookingRulesResponse.newBuilder();
        for (dlsms.core.seat.BookingRules each : all) {
            if (each.terms().weekdays().isEmpty()) {
                response.addBookingRules(message(each));
            } else {
                response.addWeekdayRules(message(each));
            }
        }
        return response.build();
    }

    @Override
    public void getBookingRules(GetBookingRulesRequest request, StreamObserver<BookingRules> to) {
        Replies.send(
                to,
                incoming -> HoursMessages.optionalDate("day", request.getDay())
                        .then(day -> settings.at(
                                incoming.read(),
                                new Scope(request.getBranch(), request.getArea(), request.getGroup()),
                                day)),
                BookingRulesApi::message);
    }

    @Override
    public void setBookingRules(BookingRules request, StreamObserver<BookingRules> to) {
        Replies.send(
                to,
                incoming -> command(request)
                        .then(set -> settings.set(incoming.call("").because(request.getReason()), set)),
                BookingRulesApi::message);
    }

    @Override
    public void tryBookingRules(TryBookingRulesRequest request, StreamObserver<BookingRulesTrial> to) {
        List<BookingRules> all = Stream.concat(
                        Stream.of(request.getBookingRules()), request.getMoreBookingRulesList().stream())
                .toList();
        Replies.send(
                to,
                incoming -> Result.each(all, BookingRulesApi::command)
                        .then(proposals -> trials.run(incoming.read(), proposals, request.getDayCount())),
                BookingRulesApi::message);
    }

    private static BookingRulesTrial message(RuleTrials.Trial trial) {
        var message = BookingRulesTrial.newBuilder()
                .setSinceTime(Convert.timestamp(trial.since()))
                .setReservationCount(trial.reservations())
                .setRefusedCount(trial.refused())
                .setReservedMinutes(trial.minutes())
                .setFreedMinutes(trial.freed());
        trial.untried().forEach(rule -> message.addUntriedRules(rule.field()));
        trial.reasons()
                .forEach((refusal, count) -> message.addReasons(BookingRulesTrial.Reason.newBuilder()
                        .setReason(refusal.name())
                        .setCount(count)));
        return message.build();
    }

    private static FieldDescriptor field(BookingRule rule) {
        return BookingRules.getDescriptor().findFieldByName(rule.field());
    }

    static Result<SeatCommand.SetBookingRules> command(BookingRules message) {
        var values = new TreeMap<BookingRule, Integer>();
        var texts = new TreeMap<BookingRule, String>();
        for (BookingRule rule : BookingRule.values()) {
            if (!message.hasField(field(rule))) {
                continue;
            }
            Object value = message.getField(field(rule));
            switch (rule.kind()) {
                case NUMBER -> values.put(rule, (Integer) value);
                case FLAG -> values.put(rule, (Boolean) value ? 1 : 0);
                case TEXT -> texts.put(rule, (String) value);
                case TIME_OF_DAY -> {
                    switch (HoursMessages.time(rule.field(), (String) value)) {
                        case Result.Ok<Integer> time -> values.put(rule, time.value());
                        case Result.Failed<Integer> wrong -> {
                            return Result.failed(wrong.failure());
                        }
                    }
                }
            }
        }
        return days(message)
                .flatMap(days -> HoursMessages.weekdays("weekdays", message.getWeekdaysList())
                        .map(weekdays -> new SeatCommand.SetBookingRules(
                                new Scope(message.getBranch(), message.getArea(), message.getGroup()),
                                values,
                                new RuleTerms(texts, days, weekdays, message.getExplanation()))));
    }

    private static Result<Optional<RuleTerms.Days>> days(BookingRules message) {
        return message.getFirstDay().isEmpty() && message.getLastDay().isEmpty()
                ? Result.ok(Optional.empty())
                : Inputs.date("first_day", message.getFirstDay())
                        .flatMap(first -> Inputs.date("last_day", message.getLastDay())
                                .map(last -> Optional.of(new RuleTerms.Days(first, last))));
    }

    public static BookingRules message(dlsms.core.seat.BookingRules rules) {
        var message = BookingRules.newBuilder()
                .setBranch(rules.scope().branch())
                .setArea(rules.scope().area())
                .setGroup(rules.scope().group())
                .addAllWeekdays(HoursMessages.weekdays(rules.terms().weekdays()))
                .setExplanation(rules.terms().explanation());
        rules.terms()
                .days()
                .ifPresent(days -> message.setFirstDay(days.first().toString())
                        .setLastDay(days.last().toString()));
        rules.terms().texts().forEach((rule, text) -> message.setField(field(rule), text));
        rules.values()
                .forEach((rule, value) -> message.setField(
                        field(rule),
                        switch (rule.kind()) {
                            case TIME_OF_DAY -> ClockTime.text(value);
                            case FLAG -> value > 0;
                            case NUMBER, TEXT -> value;
                        }));
        return message.build();
    }

    public static BookingRules message(RuleBook.InEffect found) {
        var message = message(found.rules()).toBuilder();
        found.sources().forEach((rule, set) -> {
            RuleSource.Builder source = message.addSourcesBuilder()
                    .setRule(rule.field())
                    .setBranch(set.scope().branch())
                    .setArea(set.scope().area())
                    .setGroup(set.scope().group())
                    .addAllWeekdays(HoursMessages.weekdays(set.terms().weekdays()))
                    .setExplanation(set.terms().explanation());
            set.terms()
                    .days()
                    .ifPresent(days -> source.setFirstDay(days.first().toString())
                            .setLastDay(days.last().toString()));
            Optional.ofNullable(set.since().get(rule)).map(Convert::timestamp).ifPresent(source::setSetTime);
        });
        return message.build();
    }
}
