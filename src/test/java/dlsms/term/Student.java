package dlsms.term;

import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.PartyCommand;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/** Somebody who reads their messages, asks for seats, and comes to use them. */
final class Student implements Participant {

    private final Person person;
    private final SimulatedService service;
    private final UserView pages;
    private final WaitlistUse waitlist;
    private final SeatRequester requests;
    private final Attendance attendance;
    private final Deque<PersonalNotice> unread = new ArrayDeque<>();

    Student(Person person, SimulatedTerm term) {
        this.person = person;
        this.service = term.service;
        this.pages = new UserView(service, person);
        this.waitlist = new WaitlistUse(pages, this::resume);
        this.requests = new SeatRequester(pages, waitlist, answer -> {});
        this.attendance = new Attendance(pages, term, requests);
    }

    private void resume(Reservation stay) {
        attendance.resume(stay);
    }

    @Override
    public String name() {
        return person.name();
    }

    @Override
    public void receive(PersonalNotice notice) {
        unread.add(notice);
        if (notice.kind() == PersonalNotice.Kind.MOVED) {
            attendance.leaveSeatOf(notice.reservation().orElseThrow());
        }
        if (notice.kind() == PersonalNotice.Kind.DRAW_WON || notice.kind() == PersonalNotice.Kind.RESERVED) {
            attendance.setEarliestArrival(
                    notice.reservation().orElseThrow(), notice.time().plus(Duration.ofMinutes(40)));
        }
    }

    @Override
    public void act(SeededRandom dice) {
        while (!unread.isEmpty()
                && !service.isDown()
                && (dice.chance(60)
                        || unread.element().time().isBefore(service.now().minus(Duration.ofMinutes(15))))) {
            read(unread.remove(), dice);
        }
        if (person.kind() == Person.Kind.GUEST && dice.chance(5)) {
            reconsider(dice);
        }
        waitlist.act(dice);
        attendance.act(dice);
        requests.act(dice);
    }

    private void read(PersonalNotice notice, SeededRandom dice) {
        if (notice.kind() == PersonalNotice.Kind.SEAT_FREE) {
            waitlist.answer(notice, dice);
        } else if (notice.kind() == PersonalNotice.Kind.CANCELLED && dice.chance(50)) {
            requests.replace(notice.reservation().orElseThrow(), dice);
        } else if (notice.kind() == PersonalNotice.Kind.INVITED && dice.chance(85)) {
            answer(notice.reservation().orElseThrow(), dice.chance(92));
        }
    }

    /** Answers the invitations that were put off, or takes back an answer, sometimes during the meeting. */
    private void reconsider(SeededRandom dice) {
        dice.anyOf(service.state().parties().invitationsOf(person.id()))
                .filter(room -> room.slot().contains(service.now()))
                .ifPresent(room -> answer(room, !room.party().isConfirmedBy(person.id()) || dice.chance(90)));
    }

    private void answer(Reservation room, boolean accepts) {
        service.send(person.actor(), new PartyCommand.AnswerInvitation(room.id(), person.id(), accepts, true));
    }
}
