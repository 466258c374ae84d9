package dlsms.feature.messages.delivery;

import dlsms.core.hours.Calendar;
import dlsms.core.model.AccountDetails;
import dlsms.core.model.Actor;
import dlsms.core.model.BookingRule;
import dlsms.core.model.MessagePreferences.Group;
import dlsms.core.model.Outcome;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.PersonalNotice.Kind;
import dlsms.core.model.Profile;
import dlsms.core.model.ProfileField;
import dlsms.core.model.QueuedMessage;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.model.value.NoticeId;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.LibraryRules;
import dlsms.core.rules.context.Decision;
import dlsms.feature.messages.text.LinkFactory;
import dlsms.feature.messages.text.MessageContent;
import dlsms.feature.messages.text.MessageLinks;
import dlsms.feature.messages.text.MessageText;
import dlsms.integration.auth.ActionLinks;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.Gateway;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Writes examples of emails for staff. Made-up students use one of the library's seats in a scratch state that has its
 * settings, so the real rules and the real texts decide what the examples say. Thread-safe.
 */
public final class MessageExamples {

    private static final UserId HOLDER = new UserId(1);
    private static final UserId WAITER = new UserId(2);
    private static final Duration LENGTH = Duration.ofHours(2);
    private static final Duration START_OF_DAY_TO_START = Duration.ofHours(14);
    private static final int SUSPENSION_DAYS = 7;

    private final Gateway gateway;
    private final Optional<URI> siteUrl;
    private final LinkFactory links;

    /** @param siteUrl the base URL of the web pages, without which emails have no links */
    public MessageExamples(Gateway gateway, Optional<URI> siteUrl) {
        this.gateway = gateway;
        this.siteUrl = siteUrl;
        // Only the labels are shown. The links are about made-up records, so they must not get a valid signature.
        var unsigned = new ActionLinks(() -> new byte[32]);
        this.links = siteUrl.<LinkFactory>map(site -> new MessageLinks(site, unsigned, gateway::translations))
                .orElse(LinkFactory.NONE);
    }

    public record Example(Group topic, MessageText text, List<String> linkLabels) {}

    /** Returns at most one example for each topic. An event that the branch's rules don't allow has none. */
    public List<Example> list(Call call, String branch, String language) {
        Optional<Story> story = gateway.readBranch(call, branch, this::prepare);
        return Blocking.compute(() -> story.map(each -> each.tell(language)).orElse(List.of()));
    }

    private Optional<Story> prepare(LibraryState state, String branch) {
        Instant now = gateway.now();
        Calendar calendar = state.calendars().at(new Scope(branch, ""));
        Instant tomorrow = calendar.startOfDay(calendar.day(now).plusDays(1)).plus(START_OF_DAY_TO_START);
        Instant start = calendar.findOpenPeriodStart(LENGTH, tomorrow).orElse(tomorrow);
        var slot = new Slot(start, start.plus(LENGTH));
        return state.seats().stream()
                .filter(seat -> seat.branch().equals(branch) && !seat.isClosed(slot))
                .min(Comparator.comparing(Seat::isRoom))
                .map(seat -> new Story(copySettings(state, seat), seat, slot, now));
    }

    private static LibraryState copySettings(LibraryState state, Seat seat) {
        var scratch = new LibraryState(state.policy());
        scratch.restore(state.level());
        state.cluster().ifPresent(scratch::restore);
        scratch.restore(seat);
        state.rules().all().forEach(scratch::restore);
        state.calendars().all().forEach(scratch::restore);
        state.places().details().all().forEach(scratch::restore);
        return scratch;
    }

    /** A student reserves and is reminded. Staff then cancel, a waiting student is told, and the first is suspended. */
    private final class Story {

        private final LibraryState state;
        private final LibraryRules rules;
        private final Seat seat;
        private final Slot slot;
        private final Instant now;
        private final List<Example> examples = new ArrayList<>();

        Story(LibraryState state, Seat seat, Slot slot, Instant now) {
            this.state = state;
            this.rules = new LibraryRules(state.policy());
            this.seat = seat;
            this.slot = slot;
            this.now = now;
        }

        List<Example> tell(String language) {
            state.restore(student(HOLDER, language));
            state.restore(student(WAITER, language));
            if (run(new LibraryCommand.Reserve(HOLDER, seat.id(), slot)).outcome()
                    instanceof Outcome.Reserved(Reservation reservation)) {
                add(Group.RESERVATIONS, noticeOf(Kind.OWN_RESERVED, now, reservation));
                add(
                        Group.REMINDERS,
                        noticeOf(Kind.CHECK_IN_SOON, slot.start().minus(Reminders.LEAD_TIME), reservation)
                                .withUntil(slot.start()));
                cancel(reservation);
            }
            suspend();
            return List.copyOf(examples);
        }

        private User student(UserId id, String language) {
            Profile profile = Profile.EMPTY
                    .with(Map.of(ProfileField.EMAIL, "student@example.org"))
                    .withPageLanguage(language);
            return new User(id, "example-" + id.value(), "", "", Role.STUDENT, now, AccountDetails.NEW.with(profile));
        }

        private void cancel(Reservation reservation) {
            run(new LibraryCommand.JoinWaitlist(
                    WAITER, Optional.of(seat.id()), "", Optional.of(slot.start()), Optional.of(slot.end())));
            run(new LibraryCommand.Cancel(reservation.id()));
            state.waitlistOf(WAITER)
                    .forEach(entry -> add(
                            Group.OFFERS,
                            noticeOf(WAITER, Kind.SEAT_FREE, Optional.of(seat), Optional.of(entry.created()))));
            add(Group.CHANGES, noticeOf(Kind.CANCELLED, now, reservation.with(Reservation.Status.CANCELLED)));
        }

        private void suspend() {
            int days = state.rules()
                    .at(Scope.of(seat), now)
                    .positiveValue(BookingRule.PAUSE_DAYS)
                    .orElse(SUSPENSION_DAYS);
            Instant end = slot.start().plus(Duration.ofDays(days));
            User holder = state.user(HOLDER).orElseThrow();
            state.restore(holder.with(holder.details().with(List.of(), Optional.of(end))));
            add(
                    Group.ACCOUNT,
                    noticeOf(HOLDER, Kind.PAUSED, Optional.empty(), Optional.empty())
                            .withUntil(end));
        }

        private Decision run(LibraryCommand command) {
            Decision decision = rules.decide(state, Actor.SYSTEM, now, command);
            return rules.apply(state, Actor.SYSTEM, now, command, decision, state::apply);
        }

        private PersonalNotice noticeOf(Kind kind, Instant time, Reservation reservation) {
            return PersonalNotice.of(NoticeId.after(0), HOLDER, kind, time, reservation);
        }

        private PersonalNotice noticeOf(UserId user, Kind kind, Optional<Seat> about, Optional<Instant> since) {
            return new PersonalNotice(
                    NoticeId.after(0),
                    user,
                    kind,
                    now,
                    Optional.empty(),
                    about.map(Seat::id),
                    Optional.empty(),
                    since,
                    "",
                    Optional.empty(),
                    Optional.empty(),
                    seat.branch(),
                    Optional.empty());
        }

        private void add(Group topic, PersonalNotice notice) {
            if (OutdatedNotices.isOutdatedWhenQueued(state, notice)) {
                return;
            }
            var message = new QueuedMessage("example", MessageChannel.MAIL, "", notice, slot.end());
            MessageContent content = new MessageContentLoader(
                            state, notice.time(), gateway.translations(), siteUrl, links)
                    .load(List.of(message))
                    .content();
            examples.add(new Example(
                    topic,
                    MessageText.of(content),
                    content.links().stream().map(MessageContent.Link::label).toList()));
        }
    }
}
