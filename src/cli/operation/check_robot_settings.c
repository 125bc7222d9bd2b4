#include <unistd.h>

#include "cli/operation/check_paths_and_ports.h"
#include "cli/operation/config_checks_by_process.h"
#include "document/recognition/ocr_rules.h"
#include "document/recognition/recognition.h"
#include "host/file.h"
#include "host/yaml.h"
#include "process/process_config.h"
#include "robot/browser.h"
#include "robot/flow_library.h"
#include "robot/site_ca_certificates.h"

void check_robot_script_files(const struct config_check_context *c)
{
    DEFER(flow_library_close) struct flow_library *flows = NULL;
    DEFER(buf_fini) struct buf                     why = {0};
    if (get_valid_setting_text(c, "flows")[0] == 0) return;
    check_report_add_if_error(c, "flows",
                              flow_library_open(get_valid_setting_text(c, "flows"), &flows, &why),
                              &why, "请按 docs/user/robots.md 改正");
    if (flows != NULL && config_line(c->config, "flows") != 0 &&
        access(get_valid_setting_text(c, "flows"), F_OK) != 0)
        check_report_add_problemf(c, CHECK_WARNING, "flows",
                                  "目录 %s 不存在，将使用内置流程：请核对路径",
                                  get_valid_setting_text(c, "flows"));
    check_report_mark_as_checked(c, "流程");
}

void check_ocr_settings(const struct config_check_context *c)
{
    DEFER(ocr_rules_free) struct ocr_rules *rules = NULL;
    DEFER(buf_fini) struct buf              text = {0}, why = {0}, placed = {0}, lacking = {0};
    const char                             *folder = get_valid_setting_text(c, "recognition"),
               *path = get_valid_setting_text(c, "recognition_rules");
    if (folder[0] != 0 && access(folder, R_OK | X_OK) != 0)
        check_report_add_problemf(c, CHECK_ERROR, "recognition",
                                  "无法读取目录 %s：请改正路径，或留空", folder);
    else if (recognition_check_installed(folder, &lacking) == GZ_MISSING)
        check_report_add_problemf(c, CHECK_WARNING, "recognition", "%.*s", (int)lacking.n,
                                  (const char *)lacking.p);
    if (folder[0] != 0) check_report_mark_as_skipped(c, "识别模型能否运行 (guzheng recognise)");
    if (path[0] == 0) return;
    enum gz_err e = file_read(path, YAML_SIZE_MAX, &text);
    if (e == GZ_OK) e = ocr_rules_new(buf_bytes(&text), &rules, &why);
    *c->is_incomplete |= yaml_tell(path, buf_bytes(&why), &placed) != GZ_OK;
    check_report_add_if_error(c, "recognition_rules", e, &placed,
                              "请按 docs/dev/documents.md 改正，或留空");
    check_report_mark_as_checked(c, "识别规则");
}

static void check_browser_is_installed(const struct config_check_context *c)
{
    DEFER(buf_fini) struct buf   why = {0};
    const struct browser_options o = {.program = get_valid_setting_text(c, "browser"),
                                      .is_visible = process_is_set(c->config, "visible")};
    const char                  *driver = get_valid_setting_text(c, "driver");
    check_report_add_if_error(c, "browser", browser_check_program(&o, &why), &why, "请改正路径");
    if (driver[0] != 0 && access(driver, X_OK) != 0)
        check_report_add_problemf(c, CHECK_ERROR, "driver",
                                  "缺少浏览器驱动 %s：请安装 Debian 软件包 chromium-driver",
                                  driver);
    check_report_mark_as_checked(c, "浏览器和驱动是否已安装");
    check_report_mark_as_skipped(c, "浏览器能否启动、各系统的网站 (guzheng robot run)");
}

static void check_bank_socket_setting(const struct config_check_context *c)
{
    const char *path = get_valid_setting_text(c, "socket");
    if (c->is_offline) return check_report_mark_as_skipped(c, "银行进程是否有响应 (--offline)");
    if (probe_process_run_state(c) == RUN_STATE_RUNNING)
        return check_report_mark_as_checked(c, "银行进程的套接字");
    check_report_mark_as_skipped(c, "银行进程（无响应）");
    if (access(path, F_OK) == 0 && access(path, W_OK) != 0)
        check_report_add_problemf(
            c, CHECK_ERROR, "socket",
            "本用户无法使用 %s：请改用银行配置中的 robot_socket，并加入其用户组", path);
    else
        check_report_add_problemf(
            c, CHECK_UNREACHABLE, "socket",
            "银行进程在 %s 无响应：请检查其是否已启动，以及本用户能否进入该目录", path);
}

void check_robot_config(const struct config_check_context *c)
{
    DEFER(buf_fini) struct buf why = {0};
    check_robot_script_files(c);
    check_folder_is_creatable(c, "folder");
    check_browser_is_installed(c);
    check_report_add_if_error(
        c, "site_roots", site_ca_certificates_check(get_valid_setting_text(c, "site_roots"), &why),
        &why, "请放入本行证书机构的证书，或留空");
    if (get_valid_setting_text(c, "site_roots")[0] != 0) check_report_mark_as_checked(c, "根证书");
    check_bank_socket_setting(c);
}
