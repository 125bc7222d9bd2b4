/* What each of two defendants is told beside his stage, and what is kept from him. */
#include "app/litigation/filing/case_updates_for_defendant.h"

#include "app/litigation/filing/party_fixture.h"
#include "held_fixture.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "quoted_json.h"

#define ENTRY(code, day, more) ",{'code':'" code "','at':'2026-" day "T10:00:00+08:00'" more "}"
#define TO(code, day, party)   ENTRY(code, day, ",'party':" #party)
#define REQUEST(kind, state, line)                                                                 \
    ",{'kind':'" kind "','line':{" line "},'status':{'state':'" state                              \
    "','received_at':'2026-03-05T10:00:00+08:00'}}"

enum { FIRST = 1 << 2, SECOND = 1 << 3, TEXT_MAX = 2048 };

struct told {
    uint64_t    his;
    const char *entries, *requests;
    const char *member, *is;
};

static void assert_told(const struct told *row, size_t place)
{
    char                         text[TEXT_MAX];
    struct defendant_case_status at;
    (void)snprintf(text, sizeof text,
                   "{'suit':{'result':{'total':'100.00'},'preserve':{'property':['林晓岚的存款']}},"
                   "'requests':[{}%s],'held':{'rolls':[{'participants':[{'role':'plaintiff'},"
                   "{'role':'defendant','name':'林晓岚'},{'role':'defendant','name':'周建'}]}],"
                   "'status':{'state':'accepted','docket':[{'code':'accepted'}" TO(
                       "served", "03-02", 2) TO("served", "03-02", 3) "%s]}}}",
                   row->requests, row->entries);
    DEFER(json_unref) json_t *all = json_quoted(text), *is = json_quoted(row->is), *news = NULL;
    DEFER(suit_as_filed_fini) struct suit_as_filed suit = {0};
    assert_ok(held_of_json(json_object_get(all, "held"), &suit));
    struct inputs_for_updates_shown_to_defendant f = {
        .suit = json_object_get(all, "suit"), .suit_on_file = &suit, .defendant_bits = row->his};
    JSON_EACH(r, json_object_get(all, "requests")) {
        DEFER(court_status_fini) struct court_status status = {0};
        assert_ok(court_status_decode(json_object_get(r, "status"), NULL, &status));
        const struct bank_motion_at_court request = {json_member_str(r, "kind"),
                                                     status.progress.state, status.received_on,
                                                     json_object_get(r, "line")};
        POOL_APPEND(&suit.pool, f.requests, &request);
    }
    assert_ok(read_party(json_path_get(all, "held/status"), row->his, (struct date){2026, 6, 1},
                         &at, &f.docket));
    assert_ok(case_updates_for_defendant_json(&f, &at, &news));
    DEFER(json_unref) json_t *said = json_pack("[O]", json_object_get(news, row->member));
    if (!json_equal(said, is)) fail_msg("row %zu: %s", place, json_dumps(said, 0));
}

static void assert_all_told(const struct told *rows, size_t n)
{
    for (size_t i = 0; i < n; i++) assert_told(&rows[i], i);
}

static void nothing_warns_him_and_no_outcome_comes_early(void **state)
{
#define STEP(code, day, at, text)                                                                  \
    "{'code':'" code "','on':'2026-" day "','at':" at ",'text':" text "}"
#define JUDGED             ENTRY("decision", "05-06", ",'result':'judgment','text':'支持'")
#define HEARING(day, when) ENTRY("hearing", day, ",'when':'2026-" when "T01:00:00Z'")
    static const struct told rows[] = {
        {FIRST,
         ENTRY("preservation", "03-03", ",'by':'filer'") ENTRY("notice", "03-04", ",'text':'准许'")
             ENTRY("decision", "03-04", ",'result':'ruling','text':'冻结'")
                 ENTRY("enforcement", "03-05", ",'by':'filer'") TO("defence", "03-06", 3),
         "", "steps", "[[]]"},
        {FIRST, JUDGED TO("decision_served", "05-07", 3), "", "steps",
         "[[" STEP("decision", "05-06", "null", "null") "]]"},
        {SECOND, JUDGED TO("decision_served", "05-07", 3), "", "steps",
         "[[" STEP("decision", "05-06", "null", "'支持'") "," STEP("decision_served", "05-07",
                                                                   "null", "null") "]]"},
        /* The judgment's service came first and was stored as that of the ruling. */
        {FIRST,
         ENTRY("jurisdiction_decided", "04-01", ",'result':'rejected'")
             TO("jurisdiction_ruled", "05-07", 2) JUDGED,
         "", "steps",
         "[[" STEP("decision", "05-06", "null", "'支持'") "," STEP("decision_served", "05-07",
                                                                   "null", "null") "]]"},
        {FIRST, HEARING("03-10", "04-15") HEARING("04-01", "04-20"), "", "steps",
         "[[" STEP("hearing", "04-01", "'2026-04-20T09:00:00.000+08:00'", "null") "]]"},
        {FIRST, JUDGED TO("appeal", "05-08", 3) ENTRY("appeal", "05-09", ",'by':'filer'"), "",
         "appealed_by", "[['other','bank']]"},
        {SECOND, JUDGED TO("appeal", "05-08", 3) ENTRY("appeal", "05-09", ""), "", "appealed_by",
         "[['me']]"},
        {FIRST, JUDGED TO("appeal", "05-08", 1) ENTRY("appeal_decision", "05-30", ""), "",
         "appealed_by", "[[]]"},
    };
    (void)state;
    assert_all_told(rows, COUNT_OF(rows));
}

static void a_claim_changes_when_the_court_grants_that(void **state)
{
#define AMENDED(before, after, is_granted, parts)                                                  \
    "{'on':'2026-03-05','before':'" before "','after':" after ",'is_granted':" is_granted          \
    ",'parts':" parts "}"
#define LESS(state, sum) REQUEST("amendment", state, "'amount':'" sum "'")
    static const struct told rows[] = {
        {FIRST, "", LESS("received", "80.00"), "total", "['100.00']"},
        {FIRST, "", LESS("accepted", "80.00") LESS("refused", "70.00"), "total", "['80.00']"},
        {FIRST, "", LESS("refused", "80.00") LESS("accepted", "100.00"), "amendments", "[[]]"},
        {FIRST, "", REQUEST("amendment", "accepted", "'participants':[]"), "amendments", "[[]]"},
        {FIRST, "", LESS("accepted", "80.00") LESS("received", "70.00"), "amendments",
         "[[" AMENDED("100.00", "'80.00'", "true", "null") "," AMENDED("80.00", "'70.00'", "false",
                                                                       "null") "]]"},
        {FIRST, "", REQUEST("amendment", "accepted", ""), "amendments",
         "[[" AMENDED("100.00", "null", "true", "null") "]]"},
        {FIRST, "",
         REQUEST("amendment", "accepted",
                 "'amount':'80.00','elements':{'principal':'75.00','term_interest':'1.00',"
                 "'penalty_interest':'4.00','interest':'5.00','interest_until':'2026-03-04'}"),
         "amendments",
         "[[" AMENDED("100.00", "'80.00'", "true",
                      "{'until':'2026-03-04','principal':'75.00','interest':'1.00',"
                      "'penalty':'4.00','compound':'0.00','costs':'0.00'}") "]]"},
        {FIRST, "", REQUEST("withdrawal", "received", ""), "is_withdrawal_asked", "[true]"},
        {FIRST, "", REQUEST("withdrawal", "refused", ""), "is_withdrawal_asked", "[false]"},
    };
    (void)state;
    assert_all_told(rows, COUNT_OF(rows));
}

static void he_hears_of_a_freeze_once_it_is_done_and_his(void **state)
{
#define THINGS                                                                                     \
    REQUEST("preservation", "accepted",                                                            \
            "'things':[{'number':2,'name':'周建的汽车'},{'number':3,'name':'一号楼'},"             \
            "{'number':4,'name':'林晓岚、周建的房屋'}]")
#define FROZEN(day, thing, until)                                                                  \
    ENTRY("preserved", day, ",'result':'deposit','thing':'" #thing "','until':'" until "'")
#define HELD(until, released)                                                                      \
    "[[{'kind':'deposit','on':'2026-03-09','until':'" until "','released_on':" released "}]]"
#define FIRST_THING FROZEN("03-09", 1, "2027-03-08")
    static const struct told rows[] = {
        {SECOND, "", THINGS, "preserved", "[[]]"},
        {FIRST, FIRST_THING, THINGS, "preserved", HELD("2027-03-08", "null")},
        {SECOND, FIRST_THING, THINGS, "preserved", "[[]]"},
        {SECOND, FROZEN("03-09", 2, "2028-03-08"), THINGS, "preserved", HELD("2028-03-08", "null")},
        {FIRST, FROZEN("03-09", 3, "2027-03-08") FROZEN("03-09", 4, "2027-03-08"), THINGS,
         "preserved", "[[]]"},
        {FIRST | SECOND, FROZEN("03-09", 3, "2027-03-08"), THINGS, "preserved",
         HELD("2027-03-08", "null")},
        {FIRST, FIRST_THING FROZEN("05-01", 1, "2027-04-30"), "", "preserved",
         HELD("2027-04-30", "null")},
        {FIRST, FIRST_THING ENTRY("released", "05-01", ",'thing':'1'"), "", "preserved",
         HELD("2027-03-08", "'2026-05-01'")},
    };
    (void)state;
    assert_all_told(rows, COUNT_OF(rows));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(nothing_warns_him_and_no_outcome_comes_early),
        cmocka_unit_test(a_claim_changes_when_the_court_grants_that),
        cmocka_unit_test(he_hears_of_a_freeze_once_it_is_done_and_his)};
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
