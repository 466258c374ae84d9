package dlsms.term;

import dlsms.core.model.NextStep;
import dlsms.core.model.Outcome;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Reservation;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.model.value.SeatId;
import dlsms.core.rules.LibraryRules;
import dlsms.feature.messages.links.Buttons;
import dlsms.feature.messages.text.MessageContent;
import dlsms.feature.messages.text.MessageText;
import dlsms.feature.reservations.NextStepText;
import dlsms.integration.auth.ActionLink;
import dlsms.integration.language.TimeFormatter;
import dlsms.integration.language.Translations;
import dlsms.term.Instruction.Source;
import dlsms.term.judge.GroundTruth;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A student who never looks at "My seats". They learn what to do only from the answers to their own requests and from
 * the product's messages, whose buttons they press.
 *
 * <p>They parse their next step from the English text of emails, push notifications and link pages. They come late and
 * take long breaks, also across the end of a reservation, and check in, return or confirm only as the latest text says.
 * If one of them still loses a seat or gets a penalty, promise 1 is broken.
 *
 * <p>A {@link Person.Kind#SLEEPER} reads no answer and no link page, takes even the period of a stay from an email's
 * words, and reads nothing at night.
 */
final class MessageReader implements Participant {

    private static final Pattern BEFORE_OFFER_DEADLINE = Pattern.compile("[Aa]ccept by ");

    private final Person person;
    private final SimulatedTerm term;
    private final SimulatedService service;
    private final UserView pages;
    private final SeatRequester requests;
    private final InstructedAttendance attendance;
    private final Sleep sleep;
    private final Deque<Delivered> inbox = new ArrayDeque<>();
    private final List<OpenQuestion> questions = new ArrayList<>();

    private final Map<OfferKey, GroundTruth.ReadOffer> latestOffers = new HashMap<>();

    /** A message identifies an offer by its seat and by the time at which the waitlist entry was made. */
    private record OfferKey(SeatId seat, Instant entryCreated) {}

    private record Delivered(MessageChannel channel, MessageContent message, ZonedDateTime time) {}

    /** A message with buttons that the student has yet to answer or ignore. */
    private record OpenQuestion(List<ActionLink> buttons, Instruction instruction) {}

    MessageReader(Person person, SimulatedTerm term) {
        this.person = person;
        this.term = term;
        this.service = term.service;
        this.pages = new UserView(service, person);
        this.requests = new SeatRequester(pages, new WaitlistUse(pages, taken -> {}), this::readConfirmation);
        this.attendance = new InstructedAttendance(pages, term, requests, this::readAnswer);
        this.sleep = new Sleep(pages);
        term.messages.register(person.id(), this);
    }

    @Override
    public String name() {
        return person.name();
    }

    @Override
    public void act(SeededRandom dice) {
        term.messages.sendReminders(person);
        if (isSleeper()) {
            sleep.act(dice);
            readInbox();
        }
        if (!questions.isEmpty() && !service.isDown() && !sleep.isAsleep()) {
            List.copyOf(questions).forEach(question -> consider(question, dice));
        }
        attendance.act(dice);
        if (!isSleeper()) {
            requests.act(dice);
            if (dice.chance(0.08)) {
                requests.reserveRoomForEvening(dice);
            }
        } else if (!sleep.isAsleep()) {
            requests.enterDrawOrWait(dice);
        }
    }

    /** A message that arrives after the student's turn can name a deadline that their next turn would miss. */
    @Override
    public void actBefore(Instant nextStep, SeededRandom dice) {
        if (attendance.mustCheckInBy(nextStep)) {
            attendance.act(dice);
        }
    }

    boolean isAsleep() {
        return sleep.isAsleep();
    }

    Optional<GroundTruth.ReadOffer> offerAsRead(WaitlistEntry entry) {
        return entry.offer()
                .map(offer -> latestOffers.get(new OfferKey(offer.seat(), entry.created())))
                .filter(offer -> !offer.time().isBefore(entry.notified().orElseThrow()));
    }

    /** Reads a message as soon as it arrives, or on waking. */
    void deliver(MessageChannel channel, MessageContent message) {
        inbox.add(new Delivered(
                channel, message, service.now().atZone(message.library().zone())));
        readInbox();
    }

    private void readInbox() {
        while (!inbox.isEmpty() && !sleep.isAsleep()) {
            read(inbox.remove());
        }
    }

    /** A push notification has no details, and so no further dates. */
    private void read(Delivered delivered) {
        MessageContent message = delivered.message();
        MessageText text = MessageText.of(message);
        Source source = delivered.channel() == MessageChannel.MAIL ? Source.EMAIL : Source.PUSH;
        String words = text.subject() + ". " + text.body();
        note(source, words);
        var instruction = Instruction.parse(words, delivered.time(), source);
        var times = new WrittenTimes(words + "\n" + String.join("\n", text.details()), delivered.time());
        message.notice().reservation().ifPresent(reservation -> learn(reservation, times, instruction));
        if (source == Source.EMAIL) {
            readFurtherDates(message.furtherDates(), text.details(), delivered.time());
        }
        if (message.notice().kind() == PersonalNotice.Kind.SEAT_FREE) {
            var offer = new GroundTruth.ReadOffer(service.now(), times.after(BEFORE_OFFER_DEADLINE));
            SeatId seat = message.notice().seat().orElseThrow();
            message.notice().since().ifPresent(created -> latestOffers.put(new OfferKey(seat, created), offer));
        }
        List<ActionLink> buttons = Buttons.of(message);
        if (!buttons.isEmpty()) {
            questions.add(new OpenQuestion(buttons, instruction));
        }
    }

    /** The dates of a series are the last lines. */
    private void readFurtherDates(List<MessageContent> dates, List<String> details, ZonedDateTime sent) {
        for (int at = 0; at < dates.size(); at++) {
            Reservation date = dates.get(at).notice().reservation().orElseThrow();
            String line = details.get(details.size() - dates.size() + at);
            note(Source.EMAIL, line);
            ZonedDateTime start = date.slot().start().atZone(sent.getZone());
            learn(date, new WrittenTimes(line, sent), Instruction.parse(line, start, Source.EMAIL));
        }
    }

    private void learn(Reservation reservation, WrittenTimes times, Instruction instruction) {
        if (isSleeper() && reservation.status().isOpen()) {
            times.period().ifPresent(period -> attendance.learn(reservation.withSlot(period), instruction));
        } else {
            attendance.learn(reservation, instruction);
        }
    }

    private boolean isSleeper() {
        return person.kind() == Person.Kind.SLEEPER;
    }

    private void consider(OpenQuestion question, SeededRandom dice) {
        ActionLink first = question.buttons().getFirst();
        switch (first.action()) {
            case ACCEPT_INVITATION, DECLINE_INVITATION -> {
                Instruction told = question.instruction();
                boolean canWait = !isSleeper() && told.deadline().isPresent() && !told.isLastChance(service.now());
                if (canWait && !dice.chance(1)) {
                    return;
                }
                if (press(first)) {
                    term.followedInstructions.add(told);
                } else {
                    press(question.buttons().getLast());
                }
            }
            case TAKE_SEAT, STAY_LONGER -> {
                if (dice.chance(first.action() == ActionLink.Action.TAKE_SEAT ? 80 : 10)) {
                    press(first);
                }
            }
            case CHECK_IN, GIVE_BACK, LEAVE_WAITLIST -> {}
        }
        questions.remove(question);
    }

    /** Opens a link, presses the page's button if it has one, and returns whether that worked. */
    private boolean press(ActionLink link) {
        return Buttons.open(service.state(), link, service.now())
                .filter(page -> page.command().isPresent())
                .map(page -> pressButton(link, page))
                .filter(outcome -> !(outcome instanceof Outcome.Rejected))
                .isPresent();
    }

    private Outcome pressButton(ActionLink link, Buttons.LinkPage page) {
        Outcome outcome = service.send(person.actor(), page.command().orElseThrow());
        for (Reservation reservation : reservationsIn(outcome)) {
            NextStep shown = page.stepAfter(service.state(), outcome, person.id());
            readStep(reservation, term.spec.defect().injectInto(link, shown), Source.LINK_PAGE);
        }
        return outcome;
    }

    /** Somebody who has their own actions confirmed by email closes the page without reading it. */
    private void readConfirmation(Outcome outcome) {
        if (person.kind() != Person.Kind.READS_ONLY_EMAIL) {
            readAnswer(outcome);
        }
    }

    private void readAnswer(Outcome outcome) {
        for (Reservation reservation : reservationsIn(outcome)) {
            readStep(reservation, LibraryRules.nextStep(service.state(), reservation), Source.ANSWER);
        }
    }

    private static List<Reservation> reservationsIn(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Reserved(Reservation made) -> List.of(made);
            case Outcome.ReservedSeveral(List<Reservation> made) -> made;
            case Outcome.CheckedIn(Reservation present) -> List.of(present);
            case Outcome.Cancelled(Reservation cancelled) -> List.of(cancelled);
            case Outcome.Changed(Reservation changed) -> List.of(changed);
            default -> List.of();
        };
    }

    /** The pages' scripts don't run in a term, so a page's step is put into words like that of a message. */
    private void readStep(Reservation reservation, NextStep step, Source source) {
        if (isSleeper()) {
            return;
        }
        var seat = pages.seat(reservation.seat());
        ZoneId zone = ZoneId.of(service.state().calendars().at(seat).zone().zone());
        Instant now = service.now();
        var times = new TimeFormatter(Translations.bundled().choose("en"), zone);
        String words = new NextStepText(times, seat.isRoom(), now).of(step);
        note(source, "reservation " + reservation.id() + ". " + words);
        attendance.learn(reservation, Instruction.parse(words, now.atZone(zone), source));
    }

    private void note(Source source, String words) {
        term.story.add(service.now(), person.id(), () -> "reads (" + source + ", local times): " + words);
    }
}
