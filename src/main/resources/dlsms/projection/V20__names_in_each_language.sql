-- A branch or an area can have a name in each language. An empty one means that its readers see the usual name.

ALTER TABLE places
    ADD COLUMN name_en text NOT NULL DEFAULT '',
    ADD COLUMN name_de text NOT NULL DEFAULT '',
    ADD COLUMN name_zh text NOT NULL DEFAULT '';

CREATE OR REPLACE VIEW public.places AS
SELECT id, branch, area, name, floor, contact, plan, name_en, name_de, name_zh
FROM projection.places WHERE epoch = (SELECT epoch FROM projection.position);
