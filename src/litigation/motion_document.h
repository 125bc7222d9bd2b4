/* Generates a motion in a pending suit by filling one of the templates data/forms/motion-*.txt. The
 * first lines of each template list the values that it uses. Pure. */
#pragma once
#include "base/arena.h"
#include "litigation/court_document_rows.h"
#include "litigation/suit_field_schema.h"
#include "litigation/suit_data_model.h"

struct list_item_in_motion_template {
    struct bytes at, text, before, after;
    struct date  until;
};
/* The values for a motion's template, which uses these field names. An unknown value is empty,
 * zero, or a date in the year 0. */
struct motion_template_values {
    /* Always empty. The template engine expects the struct's first member to say where in a JSON
     * document the values came from, but a motion's values have no such source. */
    struct bytes at;
    struct bytes case_number, reason, words, decision, debtors, above;
    struct bytes enforcement_number, appeal_number, instance, awarded, calculated, rates,
        head_office;
    struct bytes             account_name, account_number, account_bank;
    struct bytes             contracts, reserved;
    struct date              asked_on, counted_until, decided_on, effective_on, pay_by, ended_on;
    struct date              stopped_on; /* the day of a provisional sum */
    struct date              corrected_on, agreed_on /* of an 执行和解 */;
    struct money             amount, total, paid;
    struct suit_struct_array requests, reasons, things, renewed,
        changed; /* lists of the items that the motion prints */
    struct suit_struct_array instalments, payments, deducted, unplaced,
        /* The names of the documents attached to the motion. */
        attachments;
    /* The parties that the motion adds, drops or is directed against, as arrays of suit_party. */
    struct suit_struct_array joined, dropped, respondents;
};
enum { MOTION_FACTS_N = 44 };
extern const struct suit_field_schema motion_fact_list[MOTION_FACTS_N];

/* Builds the motion's document in the arena from a template such as "forms/motion-appeal". Only the
 * plaintiff, the defendants and the court are read from the suit `s`. GZ_MALFORMED: the template is
 * invalid. */
enum gz_err motion_document_make(const char *template_name, const struct suit_facts *s,
                                 const struct motion_template_values *values, struct arena *arena,
                                 struct paper *out);
