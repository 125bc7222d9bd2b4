/* The court's state machine for one defendant in one suit: service, deadlines, submitted documents,
 * and which steps take place online (人民法院在线诉讼规则). A late document is accepted and marked,
 * because only a judge may refuse it. Pure. */
#pragma once
#include "compliance/state_machine_common.h"
#include "core/crypto/hash.h"

enum { PARTY_PAPERS_MAX = 500, PARTY_NOTICE_DAYS = 30, PARTY_FORWARD_DAYS = 5 };

enum defendant_state {
    DEFENDANT_UNSERVED,
    DEFENDANT_SERVED,
    DEFENDANT_ANSWERED,
    DEFENDANT_CLOSED,
};
/* The stages of a lawsuit that can take place online, each with a separate consent. */
enum online_litigation_step {
    ONLINE_SERVICE,
    ONLINE_MEDIATION,
    ONLINE_EXCHANGE,
    ONLINE_INQUIRY,
    ONLINE_HEARING,
    ONLINE_STEPS
};
/* Whether a stage of the suit, such as the hearing, is held online. If the defendant withdraws
 * consent, the judge decides. */
enum online_litigation_consent { ONLINE_NOT_STATED, ONLINE_ON, ONLINE_OFF, ONLINE_AWAITING_JUDGE };

enum defendant_document_kind {
    PARTY_PAPER_ANSWER,
    PARTY_PAPER_CHALLENGE,
    PARTY_PAPER_DISPUTE,
    PARTY_PAPER_EVIDENCE,
    PARTY_PAPER_OFFER,
    PARTY_PAPER_REQUEST,
    /* The defendant's address for receiving court documents. It is never sent to the plaintiff. */
    PARTY_PAPER_ADDRESS,
    /* A reply to a request for a court-mediated settlement; sent to the plaintiff at once. */
    PARTY_PAPER_SETTLEMENT,
    /* An appeal (上诉状); sent to the plaintiff at once or, if late, once the judge admits it. */
    PARTY_PAPER_APPEAL,
};
enum judge_ruling { PARTY_UNRULED, PARTY_GRANTED, PARTY_REFUSED };
struct defendant_document {
    int64_t number; /* Counts from 1; a removed document's number is not reused. */
    enum defendant_document_kind kind;
    struct hash                  sm3;
    struct date                  received_on;
    bool                         is_late, is_sent;
    /* The defendant challenged jurisdiction after filing a defence, which may waive the
     * challenge. */
    bool                         is_after_answer;
    enum judge_ruling            ruling; /* The judge's ruling on a request or a late appeal. */
};

/* A zeroed struct is a defendant who has not been served. An unset date has the year 0. */
struct defendant_litigation_status {
    enum defendant_state           state;
    struct time                    last_event_at; /* time of the last accepted event */
    struct date                    answer_by, evidence_by;
    enum online_litigation_consent online_consents[ONLINE_STEPS];
    bool                           has_begun[ONLINE_STEPS];
    int64_t                        last_document_no;
    size_t                         documents_n;
    struct defendant_document      documents[PARTY_PAPERS_MAX];
};

/* The events that can happen to one defendant in a lawsuit. */
enum defendant_event_kind {
    PARTY_SERVE,  /* The defendant is served on `day`, at most PARTY_NOTICE_DAYS ahead. */
    PARTY_EXTEND, /* Extends the defendant's deadline for the defence or for evidence. */
    /* The defendant consents to an online stage. Before being served: online service only. */
    PARTY_AGREE,
    PARTY_DECLINE, /* The defendant refuses to attend a coming stage of the suit online. */
    /* The judge decides whether a stage of the suit is held online, which needs consent. */
    PARTY_SET_STEP_MODE,
    /* The clerk opens a stage, such as the hearing. Refused while the judge has yet to rule on
     * holding it online. */
    PARTY_BEGIN_STEP,
    /* PARTY_ANSWER to PARTY_APPEAL each submit a document's hash, until the document list is full.
     * The clerk, and nobody else, must set the event's `day` to the document's arrival date. */
    /* Submits a defence. If sent online, it replaces any defence not yet sent to the plaintiff. */
    PARTY_ANSWER,
    PARTY_CHALLENGE, /* Challenges the court's jurisdiction. Only one challenge is allowed. */
    /* Disputes the authenticity, legality or relevance of an item of the plaintiff's evidence. */
    PARTY_DISPUTE,
    PARTY_SUBMIT_EVIDENCE, /* Submits evidence. The same file cannot be submitted twice. */
    /* Offers to settle. An offer sent online replaces any not yet forwarded to the plaintiff. */
    PARTY_PROPOSE,
    PARTY_REQUEST,
    PARTY_ADDRESS, /* Gives a new address for serving documents. Earlier addresses stay on file. */
    /* The defendant replies to a request for a court-mediated settlement. This is allowed even in a
     * closed case, so that the defendant can back out. */
    PARTY_SETTLEMENT,
    /* The defendant appeals, even in a closed case. An appeal after the deadline is marked late. */
    PARTY_APPEAL,
    PARTY_ADMIT,  /* The judge admits or refuses a late appeal that has not been forwarded. */
    PARTY_DECIDE, /* The judge grants or refuses a request from the defendant. */
    /* The defendant withdraws a document that the plaintiff has not received yet. Addresses and
     * appeals cannot be withdrawn. */
    PARTY_WITHDRAW_DOCUMENT,
    PARTY_FORWARD, /* The clerk forwards a waiting document to the plaintiff. */
    PARTY_CLOSE,
};
extern const struct state_machine_event_rule party_rows[];

/* A defendant may deny that an item of evidence is genuine, lawful or relevant. */
enum evidence_dispute_point { DISPUTE_AUTHENTICITY, DISPUTE_LEGALITY, DISPUTE_RELEVANCE };
struct defendant_event {
    enum defendant_event_kind          kind;
    struct event_actor                 by;
    struct date                        day, appeal_by;
    enum online_litigation_step        step;
    enum online_litigation_consent     online_consent;
    struct hash                        sm3;
    int64_t                            document_number;
    /* The disputed evidence item's number, from 1, and how many items the plaintiff has. */
    int64_t                            disputed_item, evidence_items_n;
    const enum evidence_dispute_point *points;
    size_t                             points_n;
    bool                               is_evidence_deadline, is_granted;
};

enum event_refusal defendant_handle_event(struct defendant_litigation_status  *d,
                                          const struct defendant_event        *e,
                                          struct defendant_event_side_effects *effects);
/* Whether the clerk has yet to forward the document to the plaintiff. */
bool               defendant_document_awaits_forwarding(const struct defendant_document *p);
/* Returns the clerk's deadline to send the plaintiff the oldest waiting document; year 0 if
 * none. */
struct date deadline_to_forward_defendant_documents(const struct defendant_litigation_status *d);
