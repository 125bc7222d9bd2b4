#include "app/litigation/filing/served_suit.h"

#include <stdlib.h>
#include <string.h>

#include "app/litigation/filing/party_days.h"
#include "app/litigation/filing/party_news.h"
#include "app/litigation/suit/filed_line.h"
#include "app/litigation/suit/held_suit.h"
#include "app/litigation/suit/loaded_suit.h"
#include "app/litigation/suit/suit_text.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_value.h"
#include "store/litigation/court_feed.h"
#include "store/litigation/filing_todo.h"
#include "store/litigation/site_filing.h"

enum { NEWS_AGE_MS_MAX = 24 * 3600 * 1000 };

void served_suit_fini(struct served_suit *s)
{
    json_decref(s->suit);
    json_decref(s->status);
    json_decref(s->last_days);
    json_decref(s->news);
    json_decref(s->numbers);
    case_course_fini(&s->course);
    *s = (struct served_suit){0};
}

/* --- who is meant ----------------------------------------------------------------------------- */

static bool has_number(const json_t *party, const char *member, struct bytes number)
{
    return number.n > 0 && bytes_eq(json_member_bytes(party, member), number);
}

struct served_person served_person_of(const struct loan_facts *f, const struct loan_person *me)
{
    static const char *const roles[] = {"", "borrower", "borrower", "guarantor", "owner"};
    return (struct served_person){.id_number = me->id_number,
                                  .sued_as = roles[me->role],
                                  .credit_code = loan_fact(f, me->party, "credit_code")};
}

bool served_person_is(const struct served_person *who, const json_t *defendant)
{
    return has_number(defendant, "id_number", who->id_number) ||
           has_number(json_object_get(defendant, "operator"), "id_number", who->id_number) ||
           has_number(defendant, "credit_code", who->credit_code);
}

/* A line names a person by his own number and an organisation by its code. */
static uint64_t places_of_defendant(const json_t *participants, const json_t *defendant)
{
    const json_t *p;
    size_t        i;
    uint64_t      places = 0;
    json_array_foreach(participants, i, p) {
        const struct bytes number = json_member_bytes(p, "id_number");
        const bool         is_he = has_number(defendant, "id_number", number) ||
                           has_number(defendant, "credit_code", number);
        if (is_he && i < PARTY_PLACE_MAX &&
            bytes_eq(json_member_bytes(p, "role"), BYTES_LIT("defendant")))
            places |= (uint64_t)1 << (i + 1);
    }
    return places;
}

/* --- his suit --------------------------------------------------------------------------------- */

struct search {
    const struct bank          *bank;
    struct db                  *db;
    const struct served_person *who;
    struct served_suit         *out;
};

/* Of the suit that is looked at. */
struct suit_at_court {
    const struct search *search;
    struct suit_filings  filings;
    json_t              *held, *requests; /* owned */
    struct hash          taken;           /* of the text that the court has got last */
};
static void suit_at_court_fini(struct suit_at_court *s)
{
    suit_filings_fini(&s->filings);
    json_decref(s->held);
    json_decref(s->requests);
}

static enum gz_err read_filings(struct suit_at_court *s, int64_t suit_id)
{
    TRY(suit_filings_load(s->search->db, suit_id, &s->filings));
    POOL_EACH(f, s->filings)
        if (f->row.status.n > 0 && filing_has_suit_papers(&f->row)) s->taken = f->row.approved;
    const struct loaded_filing *first = s->filings.first_instance;
    return first->row.status.n == 0 ||
                   json_is_array(json_object_get(first->status.stored, "docket"))
               ? GZ_OK
               : GZ_CORRUPT;
}

/* What is still on its way has no status, and is the bank's own affair. */
static enum gz_err note_request(const struct suit_at_court *s, const struct loaded_filing *loaded)
{
    const struct filing             *f = &loaded->row;
    DEFER(wiped_buf_fini) struct buf line = {0};
    if (f->status.n == 0 || !party_news_reads(f->kind)) return GZ_OK;
    TRY(filing_open_line(s->search->bank, s->search->db, f, &line));
    json_t *request = json_pack("{s:s, s:o, s:O}", "kind", f->kind, "line",
                                json_loadb((const char *)line.p, line.n, 0, NULL), "status",
                                loaded->status.stored);
    return json_array_append_new(s->requests, request) == 0 ? GZ_OK : GZ_CORRUPT;
}

/* A supplement may have been drafted that the court has never got. */
static enum gz_err read_suit_text(const struct suit_at_court *at, const struct suit *s,
                                  json_t **out)
{
    const struct search             *x = at->search;
    DEFER(suit_fini) struct suit     former = {0};
    DEFER(wiped_buf_fini) struct buf text = {0};
    if (!hash_eq(s->content, at->taken)) {
        const enum gz_err e = suit_get_former(x->db, s, &former);
        if (e != GZ_OK && e != GZ_MISSING) return e;
        if (e == GZ_OK && hash_eq(former.content, at->taken)) s = &former;
    }
    TRY(suit_text_open(x->bank, x->db, s, &text));
    *out = json_loadb((const char *)text.p, text.n, 0, NULL);
    return *out == NULL ? GZ_CORRUPT : GZ_OK;
}

/* Whom an amendment has joined stands in the court's roll, and not in the suit's text. */
static enum gz_err add_if_joined(const struct suit_at_court *at, json_t *suit)
{
    const struct served_person *who = at->search->who;
    const json_t               *rolls = json_object_get(at->held, "rolls"), *p;
    json_t                     *defendants = json_object_get(suit, "defendants");
    size_t                      i;
    json_array_foreach(defendants, i, p)
        if (served_person_is(who, p)) return GZ_OK;
    const json_t *roll = json_array_get(rolls, json_array_size(rolls) - 1);
    json_array_foreach(json_object_get(roll, "participants"), i, p) {
        const bool is_person = has_number(p, "id_number", who->id_number);
        if (!json_member_is(p, "role", "defendant") ||
            (!is_person && !has_number(p, "id_number", who->credit_code)))
            continue;
        json_t *joined = json_pack("{s:s, s:s*, s:s, s:O, s:b}", "name", json_member_str(p, "name"),
                                   "role", who->sued_as, "kind", is_person ? "person" : "firm",
                                   is_person ? "id_number" : "credit_code",
                                   json_object_get(p, "id_number"), "is_joined", true);
        if (json_array_append_new(defendants, joined) != 0) return GZ_CORRUPT;
    }
    return GZ_OK;
}

/* false: the suit is not against him. Places are those of what the court has taken, which a later
 * draft does not change. */
static bool find_places(const struct suit_at_court *at, const json_t *suit,
                        struct party_places *out)
{
    const json_t *defendants = json_object_get(suit, "defendants"), *defendant;
    const json_t *rolls = json_object_get(at->held, "rolls");
    const json_t *roll = json_array_get(rolls, json_array_size(rolls) - 1);
    size_t        i;
    bool          is_against = false;
    *out = (struct party_places){.defendants = json_array_size(defendants)};
    json_array_foreach(defendants, i, defendant) {
        if (!served_person_is(at->search->who, defendant)) continue;
        is_against = true;
        out->his |= places_of_defendant(json_object_get(roll, "participants"), defendant);
    }
    return is_against;
}

static json_t *numbers_of_places(const json_t *held, uint64_t his)
{
    const json_t *rolls = json_object_get(held, "rolls"), *p;
    const json_t *roll = json_array_get(rolls, json_array_size(rolls) - 1);
    json_t       *numbers = json_array();
    size_t        i;
    json_array_foreach(json_object_get(roll, "participants"), i, p)
        if (i < PARTY_PLACE_MAX && (his >> (i + 1) & 1) != 0)
            json_array_append(numbers, json_object_get(p, "id_number"));
    return numbers;
}

/* The list has the statutory periods, and a judge may have extended the one for answering. */
static void extend_answer_day(json_t *last_days, struct working_day answer_by)
{
    char text[DATE_TEXT_SIZE];
    (void)date_encode(answer_by.date, text);
    JSON_EACH(day, last_days) {
        if (!json_member_is(day, "code", "answer") ||
            strcmp(json_member_str(day, "last"), text) >= 0)
            continue;
        json_member_set(day, "last", bytes_str(text));
        (void)json_object_set_new(day, "is_provisional", json_boolean(answer_by.is_provisional));
    }
}

/* out has its suit and standing. */
static enum gz_err add_his_part(struct suit_at_court *at, const struct suit *s, uint64_t his,
                                struct served_suit *out)
{
    const struct search *x = at->search;
    memcpy(out->reference, s->reference, sizeof s->reference);
    at->requests = json_array();
    POOL_EACH(f, at->filings) TRY(note_request(at, f));
    const struct party_file file = {out->suit, at->held, at->requests, his, &out->course.docket};
    TRY(party_news_of(&file, &out->standing, &out->news));
    out->places = his;
    out->numbers = numbers_of_places(at->held, his);
    TRY(party_days_of(at->held, his, out->standing.stage, x->who->today, &out->last_days));
    extend_answer_day(out->last_days, out->standing.answer_by);
    return GZ_OK;
}

/* The first that fits is the newest. */
static enum gz_err look_at_suit(void *ctx, const struct suit *s)
{
    struct search                                 *x = ctx;
    DEFER(suit_at_court_fini) struct suit_at_court at = {.search = x};
    DEFER(json_unref) json_t                      *suit = NULL;
    struct party_places                            places;
    struct case_standing                           standing;

    DEFER(case_course_fini) struct case_course course = {0};
    if (x->out->earlier_served_on.year != 0) return GZ_OK;
    TRY(read_filings(&at, s->id));
    if (docket_last(&at.filings.first_instance->status.course.docket, DOCKET_BIT(SERVED), 0) ==
        NULL)
        return GZ_OK;
    TRY(held_suit_read(x->bank, x->db, s, &at.held));
    json_t *status = json_object_get(at.held, "status");
    TRY(read_suit_text(&at, s, &suit));
    TRY(add_if_joined(&at, suit));
    if (!find_places(&at, suit, &places)) return GZ_OK;
    TRY(case_course_decode(status, NULL, &course));
    const struct case_facts facts = {.course = &course, .defendant = &places};
    const enum gz_err       e = case_standing_on(&facts, x->who->today, &standing);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : GZ_CORRUPT;
    if (x->out->suit != NULL) {
        x->out->earlier_served_on = standing.party.served_on;
        x->out->earlier_stage = standing.party.stage;
        return GZ_OK;
    }
    *x->out = (struct served_suit){.suit = json_incref(suit),
                                   .status = json_incref(status),
                                   .course = course,
                                   .standing = standing.party};
    course = (struct case_course){0};
    return add_his_part(&at, s, places.his, x->out);
}

enum gz_err served_suit_find(const struct bank *bank, struct db *db, int64_t matter_id,
                             const struct served_person *who, struct served_suit *out)
{
    DEFER(served_suit_fini) struct served_suit found = {0};
    DEFER(key_gate_leave) struct key_gate     *gate = key_gate_enter(bank->gate);
    struct search x = {.bank = bank, .db = db, .who = who, .out = &found};
    TRY(suit_list_matter(db, matter_id, look_at_suit, &x));
    if (found.suit == NULL) return GZ_MISSING;
    *out = found;
    found = (struct served_suit){0};
    return GZ_OK;
}

/* --- how new it is ---------------------------------------------------------------------------- */

enum gz_err court_news_get(struct db *db, struct time now, struct court_news *out)
{
    DEFER(court_feed_fini) struct court_feed feed = {0};
    TRY(court_feed_get(db, &feed));
    *out =
        (struct court_news){.is_current = llabs(time_to_ms(now) - feed.read_ms) <= NEWS_AGE_MS_MAX,
                            .read_ms = feed.read_ms};
    return GZ_OK;
}

struct news_search {
    struct db         *db;
    struct court_news *news;
};

/* With one of these open, what the court says of the suit is not taken or not understood. */
static enum gz_err note_news_task(void *ctx, const struct filing_todo *t)
{
    struct court_news *news = ctx;
    if (t->task == FILING_TASK_RECEIPT || t->task == FILING_TASK_VANISHED ||
        t->task == FILING_TASK_UNKNOWN_STATE || t->task == FILING_TASK_CONFLICT)
        news->is_current = false;
    return GZ_OK;
}

/* A court's site tells nothing of what follows the case number. */
static enum gz_err note_news_suit(void *ctx, const struct suit *s)
{
    const struct news_search                    *x = ctx;
    DEFER(suit_filings_fini) struct suit_filings filings = {0};
    struct site_filing                           on_site;
    TRY(suit_filings_load(x->db, s->id, &filings));
    const struct loaded_filing *f = filings.first_instance;
    if (f == &no_filing) return GZ_OK;
    const enum gz_err e = site_filing_get(x->db, f->row.id, &on_site);
    if (e != GZ_OK && e != GZ_MISSING) return e;
    if (e == GZ_OK && f->status.course.state == COURT_ACCEPTED) x->news->is_current = false;
    return filing_todo_list(x->db, f->row.id, note_news_task, x->news);
}

enum gz_err court_news_add_loan(struct db *db, int64_t matter_id, struct court_news *news)
{
    struct news_search x = {db, news};
    return suit_list_matter(db, matter_id, note_news_suit, &x);
}
