/* The findings of screening, the automatic check of whether a loan can be sued. A finding blocks
 * the suit, warns staff, or reports an automatic correction. data/findings.tbl lists them all. Code
 * must rely on the enums, because the messages are only for display. Pure. */
#pragma once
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

enum check_that_raised_screening_finding {
    SCREENING_FROM_LOAN,
    SCREENING_FROM_SCREEN,
    SCREENING_FROM_CONFLICT,
    SCREENING_FROM_DRAFT,
    SCREENING_FROM_PAPER,
    SCREENING_SOURCES_N
};
enum screening_severity { SCREENING_STOP, SCREENING_NOTICE, SCREENING_FIXED };
/* Who or what can resolve a problem that screening has found. */
enum who_can_resolve_screening_problem {
    SCREENING_BY_RECORDS, /* only correcting the underlying data resolves the problem */
    /* The problem is resolved by correcting the data, or by a staff override that a reviewer
     * approves. */
    SCREENING_BY_PERSON,
    SCREENING_BY_REVIEWER, /* the problem is only a warning, which the reviewer acknowledges */
    SCREENING_BY_NOBODY,   /* the result is only information, and needs no action */
};
/* The rules that check a suit for problems before it is filed. The rule about evidence
 * (GROUP_PROOF) applies only once evidence has been attached. */
enum rule_that_raises_screening_finding {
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
    enum check_that_raised_screening_finding source;
    enum screening_severity                  level;
    enum who_can_resolve_screening_problem   resolved_by;
    enum rule_that_raises_screening_finding  group;
    const char *code, *complaint_row, *title, *message, *remedy_separator, *remedy, *effect;
    /* The actions that the web UI offers as buttons for resolving the problem, separated by
     * spaces. */
    const char *ui_actions;
};
const struct screening_finding_definition *screening_finding_definition_of(
    enum screening_finding_code code);
/* Finds a screening finding by the check that reports it and its code. Returns false if there is
 * none. */
bool screening_code_from_name(enum check_that_raised_screening_finding source, struct bytes code,
                              enum screening_finding_code *out);

/* Returns the stored name, such as "loan", of the check that raised a screening finding. */
const char *screening_source_name(enum check_that_raised_screening_finding s);
/* Returns the API name of a screening finding's severity, such as "stop". */
const char *screening_severity_name(enum screening_severity level);
/* Returns the Chinese display label of a screening finding's severity. */
const char *screening_severity_label(enum screening_severity level);
/* Returns the API name for who can resolve a screening problem, such as "person". */
const char *name_of_who_can_resolve_screening_problem(
    enum who_can_resolve_screening_problem resolver);

/* Appends the screening result's message. `arguments` has one text for each {} in the message, and
 * may be NULL if there is no {}. */
enum gz_err screening_finding_append_message(enum screening_finding_code code,
                                             const struct bytes *arguments, struct buf *out);
