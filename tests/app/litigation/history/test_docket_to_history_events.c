/* From what the bank has stored of its filings to the courts' part of a loan's history. */
#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/history/state/loan_party_lookup.h"

#include <stdlib.h>

#include "app/litigation/history_fixture.h"
#include "app/litigation/sued_fixture.h"
#include "app/litigation/draft/earlier_suits_in_complaint.h"

#define FILED_BOTH "filed 2025-03-03 S [" LIN "," ZHOU "] [JJ-1] "

static struct sued draft_suit(void **state)
{
    return draft_suit_saying(
        state, "{'notes':[{'no':'JJ-1'}],'collateral':[{'kind':'抵押','object':'一号楼 101 室'}]}");
}

static struct loan_history *read_life(const struct sued *x)
{
    DEFER(json_unref) json_t       *settings = json_object();
    const struct litigation_context l = {
        .bank = &x->loan.b->f.bank, .db = x->loan.b->f.db, .settings = settings};
    struct loan_history *history = NULL;
    assert_ok(loan_history_read(&l, x->suit.matter_id, day_of_text("2025-12-01"), &history));
    return history;
}

/* Those that name a suit, each as its values. */
static void assert_events(const struct sued *x, const char *expected)
{
    DEFER(json_unref) json_t  *json = json_of_history(read_life(x));
    DEFER(buf_fini) struct buf said = {0};
    json_t                    *event, *value;
    const char                *name;
    size_t                     i;
    json_array_foreach(json_object_get(json, "events"), i, event) {
        if (json_object_get(event, "suit") == NULL) continue;
        json_object_foreach(event, name, value) {
            char *text = json_dumps(value, JSON_COMPACT | JSON_ENCODE_ANY);
            for (const char *c = text; *c != 0; c++)
                if (*c != '"') assert_ok(buf_add_byte(&said, (uint8_t)*c));
            free(text);
            assert_ok(buf_add_byte(&said, ' '));
        }
        said.p[said.n - 1] = ';';
    }
    assert_ok(buf_add_byte(&said, 0));
    assert_string_equal((const char *)said.p, expected);
}

static bool is_end_unknown(const struct sued *x)
{
    DEFER(loan_history_free) struct loan_history *history = read_life(x);
    return loan_history_suit_by_reference(history, "S")->is_end_unknown;
}

static void nothing_counts_before_the_court_has_it(void **state)
{
    DEFER(sued_fini) struct sued x = draft_suit(state);
    assert_events(&x, "");
    add_filing(&x, "S", "{" BOTH ",'subject':['JJ-1'],'elements':{}}", "");
    assert_events(&x, "");
    /* The draft has a mortgage, and the line that the court has does not claim it. */
    set_status(&x, COURT_KNOWS_ALL, STATUS("received", "03-03", ""));
    assert_events(&x, FILED_BOTH "[];");
    add_filing(&x, "S-B1", "{" AGAINST(PERSON("林晓岚", LIN)) "}", "");
    assert_events(&x, FILED_BOTH "[];");
}

static void a_supplement_brings_an_heir_and_a_thing(void **state)
{
    DEFER(sued_fini) struct sued x = draft_suit(state);
    add_filing(&x, "S", "{" BOTH ",'subject':['JJ-1']}",
               STATUS("received", "03-03", ENTRY("served", "03-12", ",'party':2")));
    /* The guarantor's number was mended for the suit alone. */
    add_filing(
        &x, "S-B1",
        "{" AGAINST(PERSON("林小满", "X1") "," PERSON(
            "周建",
            "X2")) ",'elements':{'collateral.2':'一号楼101室','collateral_provider':'周建'}}",
        STATUS("accepted", "03-10", ""));
    assert_events(&x, FILED_BOTH "[一号楼 101 室];joined 2025-03-10 S X1;dropped 2025-03-10 S " LIN
                                 ";served 2025-03-12 S X1;");
    DEFER(loan_history_free) struct loan_history *history = read_life(&x);
    assert_string_equal(loan_history_find_party_key(history, BYTES_LIT("林小满")), "X1");
}

static void a_suit_on_a_site_counts_like_any_other(void **state)
{
    DEFER(sued_fini) struct sued x = draft_suit(state);
    add_filing(&x, "S",
               "{'court':'云汀区人民法院','application':{'被告':[{'被告证件号码':'" LIN
               "'},{'被告名称':'周建'}]}}",
               "{'state':'supplement_due','received_at':" AT(
                   "03-03") ",'supplement':{'due_by':"
                            "'2025-03-11'},'docket':[" ENTRY("supplement_due", "03-04", "") "]}");
    add_filing(&x, "S-B1", "{}", "{'site':{},'received_at':" AT("03-06") "}");
    assert_events(&x, FILED_BOTH "[一号楼 101 室];supplement_due 2025-03-04 S 2025-03-11;"
                                 "supplemented 2025-03-06 S;");
    DEFER(loan_history_free) struct loan_history *history = read_life(&x);
    assert_string_equal(loan_history_suit_by_reference(history, "S")->court, "云汀区人民法院");
}

static void what_a_court_has_lost_runs_on_and_counts_once(void **state)
{
#define ACCEPTED ENTRY("accepted", "03-04", "")
#define PROOF    "accepted 2025-03-04 S;proof_due 2025-03-20 S 2025-04-10;"
    DEFER(sued_fini) struct sued x = draft_suit(state);
    add_filing(&x, "S", "{" BOTH ",'subject':['JJ-1']}",
               STATUS("accepted", "03-03",
                      ACCEPTED "," ENTRY("proof_due", "03-20", ",'until':'2025-04-10'")));
    set_status(&x, COURT_HAS_LOST, STATUS("received", "03-03", ""));
    assert_events(&x, FILED_BOTH "[];" PROOF);
    set_status(&x, COURT_KNOWS_ALL,
               STATUS("accepted", "03-03",
                      ACCEPTED "," ENTRY("proof_due", "04-01",
                                         ",'until':'2025-04-10','when':" AT("03-20"))));
    assert_events(&x, FILED_BOTH "[];" PROOF);
}

static void staff_are_asked_how_a_concluded_suit_ended(void **state)
{
    DEFER(sued_fini) struct sued x = draft_suit(state);
    add_filing(&x, "S", "{" BOTH "}", STATUS("accepted", "03-03", ""));
    assert_false(is_end_unknown(&x));
    set_status(&x, COURT_KNOWS_ALL,
               STATUS("concluded", "03-03", ENTRY("decision", "05-06", ",'result':'mediation'")));
    assert_true(is_end_unknown(&x));
    set_status(&x, COURT_KNOWS_ALL, STATUS("concluded", "03-03", ENTRY("effective", "05-06", "")));
    assert_false(is_end_unknown(&x));
}

static void a_new_complaint_names_the_suit_that_has_ended(void **state)
{
    DEFER(sued_fini) struct sued x = draft_suit(state);
    DEFER(json_unref) json_t    *suit = json_object();
    add_filing(&x, "S", "{" BOTH "}", STATUS("accepted", "03-03", ""));
    DEFER(loan_history_free) struct loan_history *pending = read_life(&x);
    assert_ok(earlier_suits_add_to_complaint(pending, "", suit));
    set_status(&x, COURT_KNOWS_ALL, STATUS("withdrawn", "03-03", ENTRY("withdrawn", "05-06", "")));
    DEFER(loan_history_free) struct loan_history *ended = read_life(&x);
    assert_ok(earlier_suits_add_to_complaint(ended, "S", suit));
    assert_int_equal(json_object_size(suit), 0);
    assert_ok(earlier_suits_add_to_complaint(ended, "T", suit));
    DEFER(json_unref) json_t *named = json_of_quoted(
        "{'earlier':[{'filed_on':'2025-03-03','end':'withdrawn','ended_on':'2025-05-06'}]}");
    assert_true(json_equal(suit, named));
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        INSTALLED_TEST(nothing_counts_before_the_court_has_it),
        INSTALLED_TEST(a_supplement_brings_an_heir_and_a_thing),
        INSTALLED_TEST(a_suit_on_a_site_counts_like_any_other),
        INSTALLED_TEST(what_a_court_has_lost_runs_on_and_counts_once),
        INSTALLED_TEST(a_new_complaint_names_the_suit_that_has_ended),
        INSTALLED_TEST(staff_are_asked_how_a_concluded_suit_ended)};
    assert(argc > 1);
    (void)snprintf(installed_data, sizeof installed_data, "%s/../../data", argv[1]);
    RUN_TESTS(tests);
}
