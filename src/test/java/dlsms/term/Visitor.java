package dlsms.term;

/** Somebody who has never signed in. They know nothing of their imported reservations' rules, and come and go. */
record Visitor(Person person, Building building) implements Participant {

    @Override
    public String name() {
        return person.name();
    }

    @Override
    public void act(SeededRandom dice) {
        if (building.branchOf(person.id()).isPresent() && dice.chance(5)) {
            building.leave(person.id(), dice);
        } else if (dice.chance(1.5)) {
            building.enter(person.id(), person.branch(), dice);
        }
    }
}
