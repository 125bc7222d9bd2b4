#include "app/litigation/motion/kinds/motion_document_json.h"

#include <stdlib.h>

#include "document/court_document_pdf.h"
#include "app/litigation/settings/electronic_service.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

/* The memory for filling in one template, in bytes: enough for the longest answers and 100
 * parties. */
enum { FORM_MEMORY = 4 * 1024 * 1024 };

enum gz_err suit_parse_for_printing(const json_t *suit, struct suit_parsed_for_printing *out)
{
    out->text = json_dumps(suit, JSON_COMPACT);
    return out->text == NULL ? GZ_MEMORY : suit_parse(bytes_str(out->text), &out->suit);
}

void suit_parsed_for_printing_fini(struct suit_parsed_for_printing *s)
{
    parsed_suit_free(&s->suit);
    if (s->text != NULL) explicit_bzero(s->text, strlen(s->text));
    free(s->text);
    s->text = NULL;
}

/* --- converting documents to and from JSON ---------------------------------------------------- */

static json_t *document_row_to_json(const struct court_document_row *row)
{
    json_t *cells = json_array();
    for (size_t i = 0; i < row->cells_n; i++)
        json_array_append_new(cells, json_of_bytes(row->cells[i]));
    return cells;
}

static enum gz_err document_to_json(const struct paper *p, json_t **out)
{
    json_t *rows = json_array();
    for (size_t i = 0; i < p->rows_n; i++)
        json_array_append_new(rows, document_row_to_json(&p->rows[i]));
    *out = json_pack("{s:i, s:o, s:o, s:o, s:o, s:o}", "kind", (int)p->kind, "title",
                     json_of_bytes(p->title), "head", json_of_bytes(p->head), "foot",
                     json_of_bytes(p->foot), "columns", document_row_to_json(&p->columns), "rows",
                     rows);
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}

static struct court_document_row document_row_from_json(const json_t *cells)
{
    struct court_document_row row = {0};
    for (; row.cells_n < json_array_size(cells) && row.cells_n < PAPER_CELLS_MAX; row.cells_n++)
        row.cells[row.cells_n] = json_string_bytes(json_array_get(cells, row.cells_n));
    return row;
}

enum gz_err motion_document_to_pdf(struct fonts *fonts, const json_t *document, struct buf *out)
{
    const json_t              *kept = json_object_get(document, "rows");
    struct court_document_row *rows = calloc(json_array_size(kept) + 1, sizeof *rows);
    if (rows == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < json_array_size(kept); i++)
        rows[i] = document_row_from_json(json_array_get(kept, i));
    const struct paper p = {.kind = (enum court_document_kind)json_member_int(document, "kind"),
                            .title = json_member_bytes(document, "title"),
                            .head = json_member_bytes(document, "head"),
                            .foot = json_member_bytes(document, "foot"),
                            .columns = document_row_from_json(json_object_get(document, "columns")),
                            .rows = rows,
                            .rows_n = json_array_size(kept)};
    const enum gz_err  e = court_document_render_pdf(fonts, &p, out);
    free(rows);
    return e;
}

enum gz_err motion_document_from_suit(const json_t *suit, enum court_document_kind kind,
                                      json_t **out)
{
    DEFER(suit_parsed_for_printing_fini) struct suit_parsed_for_printing opened = {0};
    struct paper                                                         p;
    TRY(suit_parse_for_printing(suit, &opened));
    TRY(suit_build_document_content(opened.suit, kind, &p));
    return document_to_json(&p, out);
}

/* --- filling in a motion's template ----------------------------------------------------------- */

static void template_arena_fini(struct arena *arena)
{
    if (arena->p != NULL) explicit_bzero(arena->p, arena->n);
    free(arena->p);
}

/* Parses a JSON string as a date. Returns a date with year 0 if the text is not a valid date. */
static struct date parse_json_date_or_none(const json_t *text)
{
    struct date day;
    return date_decode(json_string_bytes(text), &day) == GZ_OK ? day : (struct date){0};
}

static struct suit_person legal_representative_of(const json_t *p)
{
    const json_t *elements = json_object_get(p, "elements");
    const json_t *shop_operator = json_object_get(p, "operator");
    return (struct suit_person){.name = json_member_bytes(elements, "representative"),
                                .post = json_member_bytes(elements, "representative_title"),
                                .phone = json_member_bytes(p, "phone"),
                                .id_number = json_member_bytes(shop_operator, "id_number"),
                                .people = json_member_bytes(shop_operator, "people"),
                                .address = json_member_bytes(shop_operator, "address")};
}

static struct suit_plaintiff plaintiff_from_participant_json(
    const json_t *participant, const struct suit_person *legal_representative)
{
    return (struct suit_plaintiff){.name = json_member_bytes(participant, "name"),
                                   .address = json_member_bytes(participant, "address"),
                                   .credit_code = json_member_bytes(participant, "id_number"),
                                   .head = legal_representative};
}

static enum gz_err read_template_parties(const json_t *list, struct arena *arena,
                                         struct suit_struct_array *out)
{
    const size_t        n = json_array_size(list);
    struct suit_party  *parties = arena_array(arena, n + 1, sizeof *parties);
    struct suit_person *heads = arena_array(arena, n + 1, sizeof *heads);
    if (parties == NULL || heads == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < n; i++) {
        const json_t *p = json_array_get(list, i);
        heads[i] = legal_representative_of(p);
        const bool         is_trader = bytes_eq(heads[i].post, BYTES_LIT("经营者"));
        const struct bytes number = json_member_bytes(p, "id_number");
        parties[i] = (struct suit_party){
            .kind = bytes_str(is_trader ? "trader" : "firm"),
            .name = json_member_bytes(p, "name"),
            .address = json_member_bytes(p, "address"),
            .id_number = number,
            .credit_code = number,
            .phone = heads[i].phone,
            .people = json_member_bytes(json_object_get(p, "elements"), "ethnicity"),
            .head = &heads[i],
            .shop_operator = is_trader ? &heads[i] : NULL,
            .is_person = json_member_is(p, "type", "person")};
    }
    *out = (struct suit_struct_array){parties, n};
    return GZ_OK;
}

static enum gz_err read_template_list_items(const json_t *list, struct arena *arena,
                                            struct suit_struct_array *out)
{
    const size_t                         n = json_array_size(list);
    struct list_item_in_motion_template *lines = arena_array(arena, n + 1, sizeof *lines);
    if (lines == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < n; i++) {
        const json_t *line = json_array_get(list, i);
        lines[i] = (struct list_item_in_motion_template){
            .text =
                json_is_string(line) ? json_string_bytes(line) : json_member_bytes(line, "text"),
            .before = json_member_bytes(line, "before"),
            .after = json_member_bytes(line, "after"),
            .until = parse_json_date_or_none(json_object_get(line, "until"))};
    }
    *out = (struct suit_struct_array){lines, n};
    return GZ_OK;
}

static enum gz_err read_template_field(const struct suit_field_schema *f, const json_t *value,
                                       struct arena *arena, void *field)
{
    if (f->type == FACT_TEXT) *(struct bytes *)field = json_string_bytes(value);
    if (f->type == FACT_DATE) *(struct date *)field = parse_json_date_or_none(value);
    if (f->type == FACT_MONEY) return money_decode(json_string_bytes(value), field);
    if (f->type != FACT_LIST) return GZ_OK;
    return f->group == &party_group ? read_template_parties(value, arena, field)
                                    : read_template_list_items(value, arena, field);
}

enum gz_err motion_document_from_template(const char *template_name, const json_t *facts,
                                          json_t **out)
{
    DEFER(template_arena_fini) struct arena arena = {.p = malloc(FORM_MEMORY), .cap = FORM_MEMORY};
    const json_t                           *bank = json_object_get(facts, "plaintiff");
    const struct suit_person                head = legal_representative_of(bank);
    const struct suit_plaintiff   plaintiff = plaintiff_from_participant_json(bank, &head);
    struct suit_facts             suit = {.court = json_member_bytes(facts, "court"),
                                          .basis = json_member_bytes(facts, "basis"),
                                          .plaintiff = &plaintiff};
    struct motion_template_values asked = {0};
    struct paper                  p;
    if (arena.p == NULL) return GZ_MEMORY;
    TRY(read_template_parties(json_object_get(facts, "defendants"), &arena, &suit.defendants));
    for (const struct suit_field_schema *f = motion_fact_list;
         f < motion_fact_list + MOTION_FACTS_N; f++) {
        const json_t *value = json_object_get(facts, f->name);
        if (value != NULL)
            TRY(read_template_field(f, value, &arena, (uint8_t *)&asked + f->offset));
    }
    DEFER(suit_parsed_for_printing_fini) struct suit_parsed_for_printing today = {0};
    DEFER(json_unref) json_t                                            *applicant =
        json_pack("{s:o*}", "plaintiff", json_deep_copy(json_object_get(facts, "applicant")));
    if (json_object_size(applicant) > 0) {
        TRY(electronic_service_mark_unsaid(applicant));
        TRY(suit_parse_for_printing(applicant, &today));
        suit.plaintiff = parsed_suit_get_facts(today.suit)->plaintiff;
    }
    suit.date = asked.asked_on;
    TRY(motion_document_make(template_name, &suit, &asked, &arena, &p));
    return document_to_json(&p, out);
}
