-- Places are lent for months, and given by lot. Days are texts such as 2027-04-01, in the time zone of the branch.

ALTER TABLE seats ADD COLUMN lent text NOT NULL DEFAULT '';  -- has one line, start/end, for each time it is lent

CREATE TABLE loan_places (
    epoch        bigint NOT NULL,
    id           integer NOT NULL,
    branch       text NOT NULL,
    area         text NOT NULL,
    label        text NOT NULL,
    kind         text NOT NULL,
    seat_id      integer,
    out_of_order boolean NOT NULL,
    PRIMARY KEY (epoch, id)
);

CREATE TABLE allocations (
    epoch          bigint NOT NULL,
    id             integer NOT NULL,
    title          text NOT NULL,
    branch         text NOT NULL,
    places         integer NOT NULL,
    first_day      text NOT NULL,
    last_day       text NOT NULL,
    apply_until_at timestamptz NOT NULL,
    frozen_at      timestamptz,
    list_sha256    text,
    entries        integer NOT NULL,  -- counts the people who have entered a number, until two agree
    drawn_at       timestamptz,
    public_number  text,
    rounds         integer NOT NULL,
    last_change    text,              -- says what staff did last to a place
    cancelled_at   timestamptz,
    archived       boolean NOT NULL,
    PRIMARY KEY (epoch, id)
);

CREATE TABLE loans (
    epoch         bigint NOT NULL,
    id            integer NOT NULL,
    user_id       integer,            -- is null once the name is too old
    place_id      integer NOT NULL,
    allocation_id integer,
    first_day     text NOT NULL,
    last_day      text NOT NULL,
    ended_at      timestamptz,        -- is null unless the loan ended early
    extended      boolean NOT NULL,
    key_state     text NOT NULL,
    key_name      text NOT NULL,
    is_code       boolean NOT NULL,
    reminded_at   timestamptz,
    PRIMARY KEY (epoch, id)
);

CREATE TABLE applications (
    epoch         bigint NOT NULL,
    id            integer NOT NULL,
    user_id       integer,            -- is null once the name is too old
    allocation_id integer NOT NULL,
    ticket        text,               -- is null, as are wishes and weight, until the draw: staff read these rows
    wishes        text,
    weight        integer,
    status        text NOT NULL,
    place_id      integer,
    answer_by_at  timestamptz,
    kept          boolean NOT NULL,
    left_because  text,
    PRIMARY KEY (epoch, id)
);

CREATE VIEW public.loan_places AS
SELECT id, branch, area, label, kind, seat_id, out_of_order
FROM projection.loan_places WHERE epoch = (SELECT epoch FROM projection.position);

CREATE VIEW public.allocations AS
SELECT id, title, branch, places, first_day::date, last_day::date, apply_until_at, frozen_at, list_sha256, drawn_at,
       public_number, rounds, cancelled_at, archived
FROM projection.allocations WHERE epoch = (SELECT epoch FROM projection.position);

CREATE VIEW public.loans AS
SELECT id, user_id, place_id, allocation_id, first_day::date, last_day::date, ended_at, extended, key_state, key_name,
       is_code, reminded_at
FROM projection.loans WHERE epoch = (SELECT epoch FROM projection.position);

CREATE VIEW public.applications AS
SELECT id, user_id, allocation_id, ticket, wishes, weight, status, place_id, answer_by_at, kept, left_because
FROM projection.applications WHERE epoch = (SELECT epoch FROM projection.position);
