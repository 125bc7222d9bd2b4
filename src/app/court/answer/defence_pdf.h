/* Prints a defendant's documents as PDF. Each function opens the fonts itself, so call it outside a
 * transaction. It appends to `out`, and the same input gives the same bytes. GZ_MISSING: no fonts
 * are installed. */
#pragma once
#include "app/court/answer/statement_of_defence.h"
#include "app/court/defendant_details_in_complaint.h"
#include "base/time.h"

/* Who submits a defendant's document online (the defendant or his agent), and when. */
struct defence_submitter {
    const char *agent; /* the agent's name; NULL or "" if the defendant submits it */
    bool        has_special_powers;
    /* true if the submitter signed in with an access code from the court's clerk, not through the
     * online identity service */
    bool        signed_in_with_code;
    struct time at;
};

/* Prints the answer (民事答辩状). `exhibits` lists the defendant's own evidence, one name per line,
 * or is NULL. If `by` is NULL, the result is a preview that can be signed by hand. */
enum gz_err defence_render_statement_pdf(const struct filed_suit_defendant_view *s,
                                         const struct statement_of_defence *d, const char *exhibits,
                                         const struct defence_submitter *by, struct buf *out);

enum defence_document_kind {
    /* Opinion on an exhibit (质证意见); uses evidence_number, text and the denies_ flags */
    DEFENCE_EVIDENCE_OPINION,
    DEFENCE_JURISDICTION_CHALLENGE, /* challenge to jurisdiction (管辖权异议申请书); uses the member
                                       text */
    DEFENCE_REQUEST, /* application (申请书); uses the members request_type and text */
    /* A mediation offer (调解方案), given as a number of months and a monthly amount, as free text,
     * or both. */
    DEFENCE_MEDIATION_OFFER,
    DEFENCE_ADDRESS,           /* address for service (送达地址确认书); uses the member contact */
    DEFENCE_POWER_OF_ATTORNEY, /* power of attorney (授权委托书); uses the member agent */
    /* reply to proposed settlement terms (调解意见); uses the members terms, agrees and text */
    DEFENCE_SETTLEMENT,
    DEFENCE_APPEAL, /* notice of appeal (民事上诉状); uses the members appeal and text */
};
/* The contact details that a defendant gives for the service of documents. An omitted value is
 * "". */
struct defence_contact {
    const char *address, *receiver, *phone, *employer;
};
struct defence_agent {
    const char *name, *number, *relation;
    bool        has_special_powers;
    struct date until;
};
struct defence_appeal {
    /* What the appellant asks for, and the kind of decision that is appealed against. */
    const char  *relief, *decision_kind;
    struct date  decided_on;
    struct bytes court;            /* the appellate court's name; may be empty */
    struct bytes other_defendants; /* the names of the other defendants, separated by newlines */
};
/* The content of a defendant's document other than the answer. The caller has validated the
 * members. Strings may be NULL. */
struct defence_document {
    enum defence_document_kind kind;
    const char                *text;
    /* The number of the plaintiff's evidence item that is commented on */
    int64_t                    evidence_number;
    bool                       denies_authenticity, denies_legality, denies_relevance;
    /* what an application asks for: appraisal, postponement, witness or order */
    const char                *request_type;
    int64_t                    months;
    struct money               monthly;
    struct defence_contact     contact;
    struct defence_agent       agent;
    /* the settlement terms that the defendant replies to, from a request for a mediation statement
     * (调解书) */
    struct bytes               terms;
    bool                       agrees;
    struct defence_appeal      appeal;
};
enum gz_err defence_render_document_pdf(const struct filed_suit_defendant_view *s,
                                        const struct defence_document          *document,
                                        const struct defence_submitter *by, struct buf *out);

/* Prints a blank form for a defendant to fill in by hand. `form_name` is answer, dispute,
 * challenge, request, offer, address, evidence, authority, settlement_reply or appeal (民事上诉状).
 * If `s` is not NULL, its parties and case number are filled in; otherwise the form holds nothing
 * of any case. GZ_MALFORMED: no form has this name. */
enum gz_err defence_render_blank_form_pdf(const char                             *form_name,
                                          const struct filed_suit_defendant_view *s,
                                          struct buf                             *out);
