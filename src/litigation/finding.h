/* Findings: what stops a suit, needs a person's word, or was put right by itself. All are rows of
 * data/findings.tbl, which says how they are written. A program goes by the enums; the sentences
 * are for people alone. Pure. */
#pragma once
#include <stdbool.h>

#include "base/buf.h"

/* Not stored: at rest a finding is the name of its source and its code. */
enum finding {
#define FINDING(source, name, ...) FINDING_##source##_##name,
#include "../../data/findings.tbl"
#undef FINDING
    FINDINGS_N
};
enum { FINDING_LOANS_N = FINDING_LOAN_SAME_PAYMENT + 1 };

enum finding_source {
    FINDING_FROM_LOAN,
    FINDING_FROM_SCREEN,
    FINDING_FROM_CONFLICT,
    FINDING_FROM_DRAFT,
    FINDING_FROM_PAPER,
    FINDING_SOURCES_N
};
enum finding_level { FINDING_STOP, FINDING_NOTICE, FINDING_FIXED };
/* Who or what ends it. */
enum finding_who {
    FINDING_BY_RECORDS,  /* better records, settings or answers */
    FINDING_BY_PERSON,   /* also an officer's reason, which the reviewer confirms */
    FINDING_BY_REVIEWER, /* he confirms that he has read it */
    FINDING_BY_NOBODY,   /* it asks nothing */
};
/* The rule that a loan with this finding has not passed (rule_group.h). Those of PROOF say nothing
 * before evidence is linked. */
enum finding_group {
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

/* No text is NULL. */
struct finding_row {
    enum finding_source source;
    enum finding_level  level;
    enum finding_who    who;
    enum finding_group  group;
    const char         *code, *place, *title, *says, *joint, *remedy, *effect;
    const char         *ways; /* to mend it on a page */
};
const struct finding_row *finding_row(enum finding f);
/* False: that source has no such code. */
bool finding_named(enum finding_source source, struct bytes code, enum finding *out);

const char *finding_source_name(enum finding_source s); /* "loan" */
const char *finding_level_name(enum finding_level l);   /* "stop" */
const char *finding_level_label(enum finding_level l);  /* "停止" */
const char *finding_who_name(enum finding_who w);       /* "person" */

/* Appends what it says. fill: a text for each {} of that; may be NULL where there is none. */
enum gz_err finding_say(enum finding f, const struct bytes *fill, struct buf *out);
