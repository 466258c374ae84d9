-- Names of places in any language, and the languages in which the library has its own texts.

-- A JSON object by language tag. It omits the names that have a column, because older nodes write only those columns.
ALTER TABLE places ADD COLUMN other_names text NOT NULL DEFAULT '{}';

CREATE OR REPLACE VIEW public.places AS
SELECT id, branch, area, name, floor, contact, plan, name_en, name_de, name_zh,
       other_names::jsonb || jsonb_strip_nulls(jsonb_build_object(
           'en', nullif(name_en, ''), 'de', nullif(name_de, ''), 'zh', nullif(name_zh, ''))) AS names
FROM projection.places WHERE epoch = (SELECT epoch FROM projection.position);

CREATE TABLE own_texts (
    epoch      bigint NOT NULL,
    id         integer NOT NULL,
    language   text NOT NULL,
    text_count integer NOT NULL,
    PRIMARY KEY (epoch, id)
);

CREATE VIEW public.own_texts AS
SELECT id, language, text_count
FROM projection.own_texts WHERE epoch = (SELECT epoch FROM projection.position);
