# SPDX-FileCopyrightText: The cinder-operator Authors
# SPDX-License-Identifier: Apache-2.0

# expect: spec.driver.secretOptions: must have at most 32 items
# expect: spec.driver.files: must have at most 16 items
# expect: spec.driver.extraSections: must have at most 8 items
# expect: spec.driver.extraSections[0].secretOptions: must have at most 8 items
# expect: spec.driver.extraSections[0].options: must have at most 128 items
# expect: spec.driver.exports: must have at most 16 items
# expect: spec.driver.egress: must have at most 16 items
# expect: spec.driver.egress[0].ports: must have at most 16 items
# valid: {"spec": {"driver": {"secretOptions": [{"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}], "files": [{"name": "f0", "secretRef": {"name": "array"}}, {"name": "f1", "secretRef": {"name": "array"}}, {"name": "f2", "secretRef": {"name": "array"}}, {"name": "f3", "secretRef": {"name": "array"}}, {"name": "f4", "secretRef": {"name": "array"}}, {"name": "f5", "secretRef": {"name": "array"}}, {"name": "f6", "secretRef": {"name": "array"}}, {"name": "f7", "secretRef": {"name": "array"}}, {"name": "f8", "secretRef": {"name": "array"}}, {"name": "f9", "secretRef": {"name": "array"}}, {"name": "f10", "secretRef": {"name": "array"}}, {"name": "f11", "secretRef": {"name": "array"}}, {"name": "f12", "secretRef": {"name": "array"}}, {"name": "f13", "secretRef": {"name": "array"}}, {"name": "f14", "secretRef": {"name": "array"}}, {"name": "f15", "secretRef": {"name": "array"}}], "extraSections": [{"name": "s0", "secretOptions": [{"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}], "options": {"o0": "", "o1": "", "o2": "", "o3": "", "o4": "", "o5": "", "o6": "", "o7": "", "o8": "", "o9": "", "o10": "", "o11": "", "o12": "", "o13": "", "o14": "", "o15": "", "o16": "", "o17": "", "o18": "", "o19": "", "o20": "", "o21": "", "o22": "", "o23": "", "o24": "", "o25": "", "o26": "", "o27": "", "o28": "", "o29": "", "o30": "", "o31": "", "o32": "", "o33": "", "o34": "", "o35": "", "o36": "", "o37": "", "o38": "", "o39": "", "o40": "", "o41": "", "o42": "", "o43": "", "o44": "", "o45": "", "o46": "", "o47": "", "o48": "", "o49": "", "o50": "", "o51": "", "o52": "", "o53": "", "o54": "", "o55": "", "o56": "", "o57": "", "o58": "", "o59": "", "o60": "", "o61": "", "o62": "", "o63": "", "o64": "", "o65": "", "o66": "", "o67": "", "o68": "", "o69": "", "o70": "", "o71": "", "o72": "", "o73": "", "o74": "", "o75": "", "o76": "", "o77": "", "o78": "", "o79": "", "o80": "", "o81": "", "o82": "", "o83": "", "o84": "", "o85": "", "o86": "", "o87": "", "o88": "", "o89": "", "o90": "", "o91": "", "o92": "", "o93": "", "o94": "", "o95": "", "o96": "", "o97": "", "o98": "", "o99": "", "o100": "", "o101": "", "o102": "", "o103": "", "o104": "", "o105": "", "o106": "", "o107": "", "o108": "", "o109": "", "o110": "", "o111": "", "o112": "", "o113": "", "o114": "", "o115": "", "o116": "", "o117": "", "o118": "", "o119": "", "o120": "", "o121": "", "o122": "", "o123": "", "o124": "", "o125": "", "o126": "", "o127": ""}}, {"name": "s1"}, {"name": "s2"}, {"name": "s3"}, {"name": "s4"}, {"name": "s5"}, {"name": "s6"}, {"name": "s7"}], "exports": [{"server": "nfs", "path": "/0"}, {"server": "nfs", "path": "/1"}, {"server": "nfs", "path": "/2"}, {"server": "nfs", "path": "/3"}, {"server": "nfs", "path": "/4"}, {"server": "nfs", "path": "/5"}, {"server": "nfs", "path": "/6"}, {"server": "nfs", "path": "/7"}, {"server": "nfs", "path": "/8"}, {"server": "nfs", "path": "/9"}, {"server": "nfs", "path": "/10"}, {"server": "nfs", "path": "/11"}, {"server": "nfs", "path": "/12"}, {"server": "nfs", "path": "/13"}, {"server": "nfs", "path": "/14"}, {"server": "nfs", "path": "/15"}], "egress": [{"cidr": "192.0.2.0/24", "ports": [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16]}, {"cidr": "192.0.2.0/24"}, {"cidr": "192.0.2.0/24"}, {"cidr": "192.0.2.0/24"}, {"cidr": "192.0.2.0/24"}, {"cidr": "192.0.2.0/24"}, {"cidr": "192.0.2.0/24"}, {"cidr": "192.0.2.0/24"}, {"cidr": "192.0.2.0/24"}, {"cidr": "192.0.2.0/24"}, {"cidr": "192.0.2.0/24"}, {"cidr": "192.0.2.0/24"}, {"cidr": "192.0.2.0/24"}, {"cidr": "192.0.2.0/24"}, {"cidr": "192.0.2.0/24"}, {"cidr": "192.0.2.0/24"}]}}}
apiVersion: cinder.openstack.c5c3.io/v1alpha1
kind: CinderBackend
metadata:
  name: storage
spec:
  cinderRef:
    name: "cinder"
  type: "Driver"
  driver:
    class: "cinder.volume.drivers.netapp.common.NetAppDriver"
    secretOptions:
      - {"name": "a", "secretRef": {"name": "array"}}
      - {"name": "a", "secretRef": {"name": "array"}}
      - {"name": "a", "secretRef": {"name": "array"}}
      - {"name": "a", "secretRef": {"name": "array"}}
      - {"name": "a", "secretRef": {"name": "array"}}
      - {"name": "a", "secretRef": {"name": "array"}}
      - {"name": "a", "secretRef": {"name": "array"}}
      - {"name": "a", "secretRef": {"name": "array"}}
      - {"name": "a", "secretRef": {"name": "array"}}
      - {"name": "a", "secretRef": {"name": "array"}}
      - {"name": "a", "secretRef": {"name": "array"}}
      - {"name": "a", "secretRef": {"name": "array"}}
      - {"name": "a", "secretRef": {"name": "array"}}
      - {"name": "a", "secretRef": {"name": "array"}}
      - {"name": "a", "secretRef": {"name": "array"}}
      - {"name": "a", "secretRef": {"name": "array"}}
      - {"name": "a", "secretRef": {"name": "array"}}
      - {"name": "a", "secretRef": {"name": "array"}}
      - {"name": "a", "secretRef": {"name": "array"}}
      - {"name": "a", "secretRef": {"name": "array"}}
      - {"name": "a", "secretRef": {"name": "array"}}
      - {"name": "a", "secretRef": {"name": "array"}}
      - {"name": "a", "secretRef": {"name": "array"}}
      - {"name": "a", "secretRef": {"name": "array"}}
      - {"name": "a", "secretRef": {"name": "array"}}
      - {"name": "a", "secretRef": {"name": "array"}}
      - {"name": "a", "secretRef": {"name": "array"}}
      - {"name": "a", "secretRef": {"name": "array"}}
      - {"name": "a", "secretRef": {"name": "array"}}
      - {"name": "a", "secretRef": {"name": "array"}}
      - {"name": "a", "secretRef": {"name": "array"}}
      - {"name": "a", "secretRef": {"name": "array"}}
      - {"name": "a", "secretRef": {"name": "array"}}
    files:
      - {"name": "f0", "secretRef": {"name": "array"}}
      - {"name": "f1", "secretRef": {"name": "array"}}
      - {"name": "f2", "secretRef": {"name": "array"}}
      - {"name": "f3", "secretRef": {"name": "array"}}
      - {"name": "f4", "secretRef": {"name": "array"}}
      - {"name": "f5", "secretRef": {"name": "array"}}
      - {"name": "f6", "secretRef": {"name": "array"}}
      - {"name": "f7", "secretRef": {"name": "array"}}
      - {"name": "f8", "secretRef": {"name": "array"}}
      - {"name": "f9", "secretRef": {"name": "array"}}
      - {"name": "f10", "secretRef": {"name": "array"}}
      - {"name": "f11", "secretRef": {"name": "array"}}
      - {"name": "f12", "secretRef": {"name": "array"}}
      - {"name": "f13", "secretRef": {"name": "array"}}
      - {"name": "f14", "secretRef": {"name": "array"}}
      - {"name": "f15", "secretRef": {"name": "array"}}
      - {"name": "f16", "secretRef": {"name": "array"}}
    extraSections:
      - {"name": "s0", "secretOptions": [{"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}, {"name": "a", "secretRef": {"name": "array"}}], "options": {"o0": "", "o1": "", "o2": "", "o3": "", "o4": "", "o5": "", "o6": "", "o7": "", "o8": "", "o9": "", "o10": "", "o11": "", "o12": "", "o13": "", "o14": "", "o15": "", "o16": "", "o17": "", "o18": "", "o19": "", "o20": "", "o21": "", "o22": "", "o23": "", "o24": "", "o25": "", "o26": "", "o27": "", "o28": "", "o29": "", "o30": "", "o31": "", "o32": "", "o33": "", "o34": "", "o35": "", "o36": "", "o37": "", "o38": "", "o39": "", "o40": "", "o41": "", "o42": "", "o43": "", "o44": "", "o45": "", "o46": "", "o47": "", "o48": "", "o49": "", "o50": "", "o51": "", "o52": "", "o53": "", "o54": "", "o55": "", "o56": "", "o57": "", "o58": "", "o59": "", "o60": "", "o61": "", "o62": "", "o63": "", "o64": "", "o65": "", "o66": "", "o67": "", "o68": "", "o69": "", "o70": "", "o71": "", "o72": "", "o73": "", "o74": "", "o75": "", "o76": "", "o77": "", "o78": "", "o79": "", "o80": "", "o81": "", "o82": "", "o83": "", "o84": "", "o85": "", "o86": "", "o87": "", "o88": "", "o89": "", "o90": "", "o91": "", "o92": "", "o93": "", "o94": "", "o95": "", "o96": "", "o97": "", "o98": "", "o99": "", "o100": "", "o101": "", "o102": "", "o103": "", "o104": "", "o105": "", "o106": "", "o107": "", "o108": "", "o109": "", "o110": "", "o111": "", "o112": "", "o113": "", "o114": "", "o115": "", "o116": "", "o117": "", "o118": "", "o119": "", "o120": "", "o121": "", "o122": "", "o123": "", "o124": "", "o125": "", "o126": "", "o127": "", "o128": ""}}
      - {"name": "s1"}
      - {"name": "s2"}
      - {"name": "s3"}
      - {"name": "s4"}
      - {"name": "s5"}
      - {"name": "s6"}
      - {"name": "s7"}
      - {"name": "s8"}
    exports:
      - {"server": "nfs", "path": "/0"}
      - {"server": "nfs", "path": "/1"}
      - {"server": "nfs", "path": "/2"}
      - {"server": "nfs", "path": "/3"}
      - {"server": "nfs", "path": "/4"}
      - {"server": "nfs", "path": "/5"}
      - {"server": "nfs", "path": "/6"}
      - {"server": "nfs", "path": "/7"}
      - {"server": "nfs", "path": "/8"}
      - {"server": "nfs", "path": "/9"}
      - {"server": "nfs", "path": "/10"}
      - {"server": "nfs", "path": "/11"}
      - {"server": "nfs", "path": "/12"}
      - {"server": "nfs", "path": "/13"}
      - {"server": "nfs", "path": "/14"}
      - {"server": "nfs", "path": "/15"}
      - {"server": "nfs", "path": "/16"}
    egress:
      - {"cidr": "192.0.2.0/24", "ports": [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17]}
      - {"cidr": "192.0.2.0/24"}
      - {"cidr": "192.0.2.0/24"}
      - {"cidr": "192.0.2.0/24"}
      - {"cidr": "192.0.2.0/24"}
      - {"cidr": "192.0.2.0/24"}
      - {"cidr": "192.0.2.0/24"}
      - {"cidr": "192.0.2.0/24"}
      - {"cidr": "192.0.2.0/24"}
      - {"cidr": "192.0.2.0/24"}
      - {"cidr": "192.0.2.0/24"}
      - {"cidr": "192.0.2.0/24"}
      - {"cidr": "192.0.2.0/24"}
      - {"cidr": "192.0.2.0/24"}
      - {"cidr": "192.0.2.0/24"}
      - {"cidr": "192.0.2.0/24"}
      - {"cidr": "192.0.2.0/24"}
