/* How an operative part was held against its paper, and what the person answered. The other side
 * and the bank's reviewer see it. Texts and lists are borrowed, and an absent text is "". Pure. */
#pragma once
#include <stddef.h>

enum paper_mark {
    MARK_UNSTATED,   /* An older release stored the part. */
    MARK_EQUAL,      /* The paper has the text that the part prints. */
    MARK_CHECKED,    /* A person checked the form beside the paper. */
    MARK_UNCOMPARED, /* There is no paper, or a person has only stated what it says. */
};
enum paper_remark_kind {
    REMARK_CONTRADICTED, /* The paper contradicts a value, and the person gave a reason for it. */
    REMARK_EXCEEDS,      /* A typed value exceeds the claim. */
    REMARK_HELD,         /* The form holds this unread sentence. */
    REMARK_HARMLESS,     /* It changes no sum, day, liable person or security. */
    REMARK_FURTHER,      /* It is 另有判项. */
    /* The remaining kinds come from paper_form_inspect, or from a part of an older release. */
    REMARK_UNEXPLAINED, /* The paper contradicts a value, which has no reason of its own. */
    REMARK_UNANSWERED,  /* Nobody was asked about this unread sentence. */
    REMARK_SUPPLIED,    /* A sum, day or liability was left out, and read from the paper. */
};
struct paper_remark {
    enum paper_remark_kind kind;
    const char            *label, *value; /* the field and its answer; "" for a sentence */
    const char            *paper;         /* the paper's words; "" where it is silent */
    const char            *reason;
};
struct paper_outcome {
    enum paper_mark mark;
    struct {
        struct paper_remark *all;
        size_t               n;
    } remarks;
};

static inline bool paper_outcome_has(struct paper_outcome outcome, enum paper_remark_kind kind)
{
    for (size_t i = 0; i < outcome.remarks.n; i++)
        if (outcome.remarks.all[i].kind == kind) return true;
    return false;
}
