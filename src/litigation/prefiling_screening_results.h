/* The findings of screening, the automatic check of whether a loan can be sued. A finding blocks
 * the suit, warns staff, or reports an automatic correction. data/findings.tbl lists them all. Code
 * must rely on the enums, because the messages are only for display. Pure. */
#pragma once
#include <stdbool.h>

#include "base/buf.h"

/* The kinds of problem or notice that the pre-filing checks can report. These numbers are never
 * stored; the database holds the names of the check and of the finding instead. */
enum screening_finding_code {
#define FINDING(source, name, ...) SCREENING_##source##_##name,
#include "../../data/findings.tbl"
#undef FINDING
    SCREENING_CODES_N
};
enum { SCREENING_LOANS_N = SCREENING_LOAN_SAME_PAYMENT + 1 };

enum screening_check_source {
    SCREENING_FROM_LOAN,
    SCREENING_FROM_SCREEN,
    SCREENING_FROM_CONFLICT,
    SCREENING_FROM_DRAFT,
    SCREENING_FROM_PAPER,
    SCREENING_SOURCES_N
};
enum screening_severity { SCREENING_STOP, SCREENING_NOTICE, SCREENING_FIXED };
/* Who or what can resolve a problem that screening has found. */
enum screening_problem_resolved_by {
    SCREENING_BY_RECORDS, /* only correcting the underlying data resolves the problem */
    /* Staff either correct the data, or an officer justifies the problem and a reviewer agrees. */
    SCREENING_BY_PERSON,
    SCREENING_BY_REVIEWER, /* the reviewer confirms having read the warning */
    SCREENING_BY_NOBODY,   /* the result is only information, and needs no action */
};
/* The pre-filing rule (prefiling_screening_rules.h) that produces a finding. Findings in
 * GROUP_PROOF concern the suit's evidence, so they mean nothing until the evidence has been
 * attached to the suit. */
enum screening_rule_group {
    GROUP_NONE,
    GROUP_PROOF,
    GROUP_RECORDS,
    GROUP_SUMS,
    GROUP_DUE,
    GROUP_EARLIER,
    GROUP_LIMITATION,
    GROUP_GUARANTEE,
    GROUP_PENALTY,
    GROUP_CEILING,
    GROUP_SIGNATURE,
    GROUP_FORUM,
    GROUP_PARTIES,
    GROUP_COMPLAINT,
};

/* The definition of one kind of screening result: a row of data/findings.tbl. No text is NULL. */
struct screening_finding_definition {
    enum screening_check_source        source;
    enum screening_severity            level;
    enum screening_problem_resolved_by resolved_by;
    enum screening_rule_group          group;
    const char *code, *complaint_row, *title, *message, *remedy_separator, *remedy, *effect;
    /* The actions that the web UI offers as buttons for resolving the problem, separated by
     * spaces. */
    const char *ui_actions;
};
const struct screening_finding_definition *screening_finding_definition_of(
    enum screening_finding_code code);
/* Finds a screening finding by the check that reports it and its code. Returns false if there is
 * none. */
bool screening_code_from_name(enum screening_check_source source, struct bytes code,
                              enum screening_finding_code *out);

/* The stored name, such as "loan" */
const char *screening_source_name(enum screening_check_source s);
/* The API name, such as "stop" */
const char *screening_severity_name(enum screening_severity level);
/* The Chinese label for display */
const char *screening_severity_label(enum screening_severity level);
/* The API name, such as "person" */
const char *screening_resolved_by_name(enum screening_problem_resolved_by resolver);

/* Appends the screening result's message. `arguments` has one text for each {} in the message, and
 * may be NULL if there is no {}. */
enum gz_err screening_finding_append_message(enum screening_finding_code code,
                                             const struct bytes *arguments, struct buf *out);
