/* A defendant's reply to the plaintiff's request for a mediation statement (调解书). The reply is
 * stored as one of the defendant's documents (PARTY_PAPER_SETTLEMENT). It says only yes or no, so
 * it cannot change the terms. */
#pragma once
#include "app/court/party/case_with_defendants.h"

/* A defendant's online replies to a settlement request reach the plaintiff without a clerk's
 * review, so their number is limited. */
enum { SETTLEMENT_REPLIES_MAX = 20 /* per defendant and per settlement request */ };

/* Refuses a reply to a settlement request if the defendant cannot give one now, or if it does not
 * name the newest request. `given_on` is the date that the clerk enters for a reply on paper, and
 * otherwise has the year 0. */
enum gz_err settlement_reply_check(const struct case_with_defendants       *c,
                                   const struct case_defendant             *d,
                                   const struct submitted_document_content *content,
                                   struct date given_on, struct buf *why);
/* Appends the terms of the proposed settlement, one line per clause, for the reply that the
 * defendant signs. */
enum gz_err settlement_reply_append_terms(const struct case_with_defendants *c, struct buf *out);
