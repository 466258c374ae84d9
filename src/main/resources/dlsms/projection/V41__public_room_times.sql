-- Whether a branch shows the free times of its rooms without sign-in.

ALTER TABLE places ADD COLUMN public_room_times boolean;
