/* The addresses of a configuration: their form, and unless the check is off line what answers
 * there. No answer is CHECK_DOWN; the answer of something else than is meant is a defect. Nothing
 * is recorded at the other side. */
#pragma once
#include "cli/operation/check_report.h"
#include "document/signature/signature_roots.h"
#include "ledger/genesis.h"

enum { CHECK_ANSWER_MS = 5000, CHECK_CLOCK_APART_S = 60 };

/* Of a row that is given: http://… without a final '/'. False: it is not given, or is not so. */
bool check_base_url(const struct check *c, const char *row);

enum check_peer {
    PEER_LOG,     /* the bank's log, or a node that serves it */
    PEER_WITNESS, /* that has this log */
    PEER_NODE,    /* of this chain */
    PEER_ENGINE,
    PEER_ANY, /* of which only is known that it speaks HTTP */
};
/* The address in this row, where it is given. g NULL: whose chain it serves is not compared. */
void check_peer(const struct check *c, const char *row, enum check_peer peer,
                const struct genesis *g);
/* Each address in node_url. */
void check_nodes(const struct check *c, const struct genesis *g);
/* Each witness of a policy that this row names; each other founder's node. */
void check_witnesses(const struct check *c, const char *row, const struct policy *p,
                     const struct genesis *g);
void check_members(const struct check *c, const struct genesis *g);
/* Does a witness or a node answer at listen_address and listen_port? */
bool check_answers_itself(const struct check *c, enum check_peer peer);

/* With a signed request, so that the platform says whether it takes our key; and with one of the
 * size of a file's piece, which a gateway may refuse. */
struct court; /* of app/litigation/filing/court_client.h */
void check_platform(const struct check *c, const struct court *court);
/* Has one digest stamped at tsa_url. */
void check_time_stamps(const struct check *c, enum suite suite,
                       const struct signature_roots *roots);
