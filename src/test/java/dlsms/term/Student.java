package dlsms.term;

import dlsms.core.seat.PersonalNotice;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.command.PartyCommand;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/** Somebody who reads their messages, asks for seats, and comes to use them. */
final class Student implements Participant {

    private final Person person;
    private final Service service;
    private final Pages pages;
    private final Requests requests;
    private final Attendance attendance;
    private final Deque<PersonalNotice> unread = new ArrayDeque<>();

    Student(Person person, SimulatedTerm term) {
        this.person = person;
        this.service = term.service;
        this.pages = new Pages(service, person);
        this.requests = new Requests(pages);
        this.attendance = new Attendance(pages, term, requests);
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
            attendance.cannotComeBefore(
                    notice.reservation().orElseThrow(), notice.time().plus(Duration.ofMinutes(40)));
        }
    }

    @Override
    public void act(Dice dice) {
        while (!unread.isEmpty()
                && !service.isDown()
                && (dice.percent(60)
                        || unread.element().time().isBefore(service.now().minus(Duration.ofMinutes(15))))) {
            read(unread.remove(), dice);
        }
        if (person.kind() == Person.Kind.GUEST && dice.percent(5)) {
            reconsider(dice);
        }
        attendance.act(dice);
        requests.act(dice);
    }

    private void read(PersonalNotice notice, Dice dice) {
        if (notice.kind() == PersonalNotice.Kind.SEAT_FREE
                && dice.percent(person.kind() == Person.Kind.FORGETFUL ? 30 : 75)) {
            requests.takeOffer(notice);
        } else if (notice.kind() == PersonalNotice.Kind.INVITED && dice.percent(85)) {
            answer(notice.reservation().orElseThrow(), dice.percent(92));
        }
    }

    /** Answers the invitations that were put off, or takes back an answer, sometimes during the meeting. */
    private void reconsider(Dice dice) {
        dice.anyOf(service.state().parties().invitationsOf(person.id()))
                .filter(room -> room.slot().contains(service.now()))
                .ifPresent(room -> answer(room, !room.party().isConfirmedBy(person.id()) || dice.percent(90)));
    }

    private void answer(Reservation room, boolean accepts) {
        service.send(person.actor(), new PartyCommand.AnswerInvitation(room.id(), person.id(), accepts, true));
    }
}
