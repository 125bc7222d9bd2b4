#include "app/litigation/filing/party_news.h"

#include <stdlib.h>
#include <string.h>

#include "app/litigation/suit/held_suit.h"
#include "app/loan/loan_claim.h"
#include "base/beijing.h"
#include "host/json_member.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "litigation/loan/loan_field.h"
#include "litigation/suit_fact.h"

bool party_news_reads(const char *kind)
{
    return fact_has_word(BYTES_LIT("amendment withdrawal preservation"), bytes_str(kind));
}

static const json_t *docket_of(const struct party_file *f)
{
    return json_path_get(f->held, "status/docket");
}

static json_t *entry_day_of(const json_t *entry)
{
    struct date day;
    return docket_day(entry, &day) == GZ_OK ? json_day(day) : json_null();
}

static json_t *member_day_of(const json_t *object, const char *member)
{
    struct date day;
    return loan_day(json_member_bytes(object, member), &day) == GZ_OK ? json_day(day) : json_null();
}

/* --- steps ------------------------------------------------------------------------------------ */

static bool is_hearing_moved(const json_t *docket, size_t place)
{
    for (size_t i = place + 1; i < json_array_size(docket); i++) {
        const json_t *later = json_array_get(docket, i);
        if (docket_entry_decides(later)) return false;
        if (json_member_is(later, "code", "hearing"))
            return docket_hearing_replaces(later, json_array_get(docket, place));
    }
    return false;
}

static bool is_step_told(const struct party_file *f, size_t place)
{
    const json_t      *entry = json_array_get(docket_of(f), place);
    const struct bytes code = bytes_str(json_member_str(entry, "code"));
    if (json_member_is(entry, "code", "hearing")) return !is_hearing_moved(docket_of(f), place);
    if (json_member_is(entry, "code", "enforcement")) return !json_member_is(entry, "by", "filer");
    if (fact_has_word(BYTES_LIT("decision_served final_served defence"), code))
        return docket_entry_names(entry, f->his);
    return docket_entry_decides(entry) ||
           fact_has_word(BYTES_LIT("evidence appeal concluded effective enforcement_ended"), code);
}

/* The court may write its hour in any zone. */
static json_t *hearing_time_of(const json_t *entry)
{
    struct time when;
    char        text[TIME_TEXT_SIZE];
    return json_member_is(entry, "code", "hearing") &&
                   time_decode(json_member_bytes(entry, "when"), &when) == GZ_OK
               ? json_string(time_encode(when, BEIJING_MINUTES, text))
               : json_null();
}

/* Any step from the decision on may have its outcome as text. */
static json_t *steps_of(const struct party_file *f, const struct party_standing *at)
{
    json_t       *list = json_array();
    const json_t *entry;
    size_t        i;
    json_array_foreach(docket_of(f), i, entry) {
        struct date day;
        if (!is_step_told(f, i) || docket_day(entry, &day) != GZ_OK) continue;
        const bool has_text = at->has_decision && docket_entry_decides(entry);
        json_array_append_new(list, json_pack("{s:O, s:o, s:o, s:O?}", "code",
                                              json_object_get(entry, "code"), "on", json_day(day),
                                              "at", hearing_time_of(entry), "text",
                                              has_text ? json_object_get(entry, "text") : NULL));
    }
    return list;
}

/* NULL: the court does not say. */
static const char *appellant_of(const struct party_file *f, const json_t *entry)
{
    const json_int_t place = json_integer_value(json_object_get(entry, "party"));
    const json_t    *all = json_object_get(held_suit_roll(f->held, entry), "participants");
    const json_t    *p = place < 1 ? NULL : json_array_get(all, (size_t)place - 1);
    if (json_member_is(entry, "by", "filer")) return "bank";
    if (docket_entry_names(entry, f->his)) return "me";
    return p == NULL ? NULL : json_member_is(p, "role", "defendant") ? "other" : "bank";
}

static json_t *appellants_of(const struct party_file *f)
{
    DEFER(json_unref) json_t *seen = json_object();
    json_t                   *list = json_array(), *entry;
    const char               *who;
    size_t                    i;
    json_array_foreach(docket_of(f), i, entry) {
        if (docket_entry_decides(entry)) json_object_clear(seen);
        who = json_member_is(entry, "code", "appeal") ? appellant_of(f, entry) : NULL;
        if (who != NULL) json_object_set(seen, who, entry);
    }
    json_object_foreach(seen, who, entry) json_array_append_new(list, json_string(who));
    return list;
}

/* --- the bank's requests ---------------------------------------------------------------------- */

static bool is_request_in(const json_t *request, const char *kind, const char *state)
{
    return json_member_is(request, "kind", kind) &&
           json_member_is(json_object_get(request, "status"), "state", state);
}

static bool is_withdrawal_asked(const struct party_file *f)
{
    for (size_t i = 0; i < json_array_size(f->requests); i++)
        if (is_request_in(json_array_get(f->requests, i), "withdrawal", "received")) return true;
    return false;
}

/* The parts as a claim names them. One that the elements leave out is none. */
static json_t *amended_parts_of(const json_t *elements)
{
    static const char *const names[][2] = {{"principal", "principal"},
                                           {"interest", "term_interest"},
                                           {"penalty", "penalty_interest"},
                                           {"compound", "compound_interest"},
                                           {"costs", "costs"}};
    if (json_member_is(elements, "principal", "")) return json_null();
    json_t *parts = json_pack("{s:o}", "until", member_day_of(elements, "interest_until"));
    for (size_t i = 0; i < COUNT_OF(names); i++) {
        const char *sum = json_member_str(elements, names[i][1]);
        json_object_set_new(parts, names[i][0], json_string(sum[0] == 0 ? "0.00" : sum));
    }
    return parts;
}

/* One that leaves the sum as it is has only mended an address, which may be another's. */
static json_t *amendments_of(const struct party_file *f, json_t **total)
{
    json_t       *list = json_array();
    const json_t *request;
    size_t        i;
    json_array_foreach(f->requests, i, request) {
        const bool is_granted = is_request_in(request, "amendment", "accepted");
        json_t    *after = json_path_get(request, "line/amount");
        if (!is_granted && !is_request_in(request, "amendment", "received")) continue;
        if (after == NULL ? json_path_get(request, "line/participants") != NULL
                          : json_equal(after, *total))
            continue;
        json_array_append_new(
            list, json_pack("{s:o, s:O, s:O?, s:b, s:o}", "on",
                            member_day_of(json_object_get(request, "status"), "received_at"),
                            "before", *total, "after", after, "is_granted", is_granted, "parts",
                            amended_parts_of(json_path_get(request, "line/elements"))));
        if (is_granted && after != NULL) *total = after;
    }
    return list;
}

/* --- preservation ----------------------------------------------------------------------------- */

/* As the bank has described it to the court; "": not known. */
static const char *thing_name_of(const struct party_file *f, const char *number)
{
    const json_t *request, *thing;
    size_t        i, k;
    const long    wanted = strtol(number, NULL, 10);
    const json_t *own = json_path_get(f->suit, "preserve/property");
    if (wanted < 1) return "";
    const char *name = json_string_value(json_array_get(own, (size_t)wanted - 1));
    json_array_foreach(f->requests, i, request) {
        if (is_request_in(request, "preservation", "refused")) continue;
        json_array_foreach(json_path_get(request, "line/things"), k, thing)
            if (json_integer_value(json_object_get(thing, "number")) == wanted)
                name = json_member_str(thing, "name");
    }
    return name == NULL ? "" : name;
}

/* The docket does not say whose a thing is. Another's is none of his business, and would tell him
 * that his own may be next: so of several defendants its description has to name him alone. */
static bool is_his_thing(const struct party_file *f, const json_t *entry)
{
    const char   *thing = thing_name_of(f, json_member_str(entry, "thing"));
    const json_t *p;
    size_t        i;
    bool          is_named = false, is_alone = true;
    json_array_foreach(json_object_get(held_suit_roll(f->held, entry), "participants"), i, p) {
        if (!json_member_is(p, "role", "defendant")) continue;
        const char *name = json_member_str(p, "name");
        const bool  has_name = name[0] != 0 && strstr(thing, name) != NULL;
        const bool  is_he = i < PARTY_PLACE_MAX && (f->his >> (i + 1) & 1) != 0;
        if (has_name && !is_he) return false;
        is_named |= has_name;
        is_alone &= is_he;
    }
    return is_named || is_alone;
}

/* A renewal keeps the first day. */
static void note_preservation(const json_t *entry, json_t *things)
{
    const char *number = json_member_str(entry, "thing");
    json_t     *was = json_object_get(things, number);
    const bool  has_kind = fact_has_word(BYTES_LIT("deposit movable other"),
                                         bytes_str(json_member_str(entry, "result")));
    const bool  is_renewal = json_is_null(json_object_get(was, "released_on"));
    json_object_set_new(
        things, number,
        json_pack("{s:s?, s:o, s:o, s:n}", "kind",
                  has_kind ? json_member_str(entry, "result") : NULL, "on",
                  is_renewal ? json_incref(json_object_get(was, "on")) : entry_day_of(entry),
                  "until", member_day_of(entry, "until"), "released_on"));
}

static json_t *preserved_of(const struct party_file *f)
{
    DEFER(json_unref) json_t *things = json_object();
    json_t                   *list = json_array(), *entry, *thing;
    const char               *number;
    size_t                    i;
    json_array_foreach(docket_of(f), i, entry) {
        if (json_member_is(entry, "code", "preserved") && is_his_thing(f, entry))
            note_preservation(entry, things);
        thing = json_object_get(things, json_member_str(entry, "thing"));
        if (json_member_is(entry, "code", "released") && thing != NULL)
            json_object_set_new(thing, "released_on", entry_day_of(entry));
    }
    json_object_foreach(things, number, thing) json_array_append(list, thing);
    return list;
}

enum gz_err party_news_of(const struct party_file *f, const struct party_standing *at, json_t **out)
{
    json_t *total = json_path_get(f->suit, "result/total");
    json_t *amendments = amendments_of(f, &total);
    *out = json_pack("{s:o, s:o, s:O, s:o, s:b, s:o}", "steps", steps_of(f, at), "appealed_by",
                     appellants_of(f), "total", total, "amendments", amendments,
                     "is_withdrawal_asked", is_withdrawal_asked(f), "preserved", preserved_of(f));
    return *out == NULL ? GZ_CORRUPT : GZ_OK;
}
