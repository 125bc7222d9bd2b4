/* Encodes the robots' scripts (flows) and statistics on their recent runs as JSON
 * (data/api/pages/bank/robots.json). */
#pragma once
#include "api/robot/robot_monitoring_page.h"

enum gz_err robot_script_list_json(struct robot_page_request *v, json_t **out);
/* Returns one robot script with its source text. GZ_MISSING: there is no script with this ID. */
enum gz_err robot_script_with_source_json(struct robot_page_request *v, struct bytes id,
                                          json_t **out);
